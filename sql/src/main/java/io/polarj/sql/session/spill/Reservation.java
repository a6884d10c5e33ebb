package io.polarj.sql.session.spill;

/** The memory of one buffer. It counts against polarj_work_memory and the shared pool. */
public final class Reservation {
  private final StatementMemory memory;
  private long bytes;

  Reservation(StatementMemory memory) {
    this.memory = memory;
  }

  /** Returns false, and reserves nothing, if the buffer should spill instead. */
  public boolean tryGrow(long more) {
    boolean granted = memory.tryUse(more, bytes + more);
    bytes += granted ? more : 0;
    return granted;
  }

  /** For state that cannot spill. Fails with error 1038 if the pool is exhausted. */
  public void grow(long more) {
    memory.use(more);
    bytes += more;
  }

  /** For a computed value. Fails with error 4081 if the pool is exhausted. */
  public void resize(long newBytes) {
    if (newBytes > bytes) {
      memory.useForValue(newBytes - bytes);
      bytes = newBytes;
    } else {
      shrink(bytes - newBytes);
    }
  }

  public long bytes() {
    return bytes;
  }

  public void shrink(long less) {
    memory.release(less);
    bytes -= less;
  }

  public void release() {
    shrink(bytes);
  }
}
