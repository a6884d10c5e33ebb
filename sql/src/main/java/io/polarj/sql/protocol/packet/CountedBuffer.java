package io.polarj.sql.protocol.packet;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.polarj.sql.memory.Allocation;
import org.jspecify.annotations.NullMarked;

/** A buffer whose memory stays counted until its last reference is released. */
@NullMarked
final class CountedBuffer extends CompositeByteBuf {
  private final Allocation memory;

  /** Takes over both arguments. */
  CountedBuffer(ByteBuf bytes, Allocation memory) {
    super(bytes.alloc(), bytes.isDirect(), 1);
    this.memory = memory;
    addComponent(true, bytes);
  }

  @Override
  protected void deallocate() {
    super.deallocate();
    memory.close();
  }
}
