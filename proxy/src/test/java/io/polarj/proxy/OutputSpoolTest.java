package io.polarj.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.polarj.platform.spill.SpillSpace;
import io.polarj.proxy.routing.SessionIo.Held;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random interleavings of the session, the disk and a slow client, also with a full disk. */
@NullMarked
final class OutputSpoolTest {
  private record Spilled(Held held, byte[] bytes) {}

  @Test
  void theClientGetsTheSentBytesInOrderAndNoFileRemains(@TempDir Path directory) {
    for (int seed = 0; seed < 30; seed++) {
      run(seed, new SpillSpace(directory, seed % 3 == 0 ? 150_000 : Long.MAX_VALUE));
    }
  }

  private static void run(int seed, SpillSpace space) {
    SplittableRandom random = new SplittableRandom(seed);
    EmbeddedChannel client = new EmbeddedChannel();
    ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    OutputSpool spool = new OutputSpool(client, space, tasks::add, tasks::add, () -> {});
    ArrayDeque<Spilled> spilled = new ArrayDeque<>();
    ByteArrayOutputStream expected = new ByteArrayOutputStream();
    for (int step = 0; step < 100; step++) {
      byte[] bytes = new byte[1 + random.nextInt(60_000)];
      random.nextBytes(bytes);
      int choice = random.nextInt(10);
      if (choice < 2) {
        spool
            .spill(Unpooled.wrappedBuffer(bytes))
            .ifPresent(held -> spilled.add(new Spilled(held, bytes)));
      } else if (choice == 2) {
        expected.writeBytes(bytes);
        spool.inOrder(() -> client.writeOutbound(Unpooled.wrappedBuffer(bytes)));
      } else if (choice == 3) {
        client.unsafe().outboundBuffer().setUserDefinedWritability(1, random.nextBoolean());
        spool.advance();
      } else if (choice == 4 && !spilled.isEmpty()) {
        expected.writeBytes(spilled.element().bytes());
        spilled.remove().held().send();
      } else if (!tasks.isEmpty()) {
        assertThat(spool.ready()).as("seed %d", seed).isFalse();
        tasks.remove().run();
      }
    }
    spilled.forEach(piece -> piece.held().discard());
    client.unsafe().outboundBuffer().setUserDefinedWritability(1, true);
    spool.advance();
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    client
        .outboundMessages()
        .forEach(sent -> received.writeBytes(ByteBufUtil.getBytes((ByteBuf) sent)));
    assertThat(Arrays.mismatch(received.toByteArray(), expected.toByteArray()))
        .as("seed %d", seed)
        .isNegative();
    assertThat(spool.ready()).as("seed %d", seed).isTrue();
    assertThat(space.openFiles()).as("seed %d", seed).isZero();
  }

  @Test
  void aClientThatLeavesFreesItsFiles(@TempDir Path directory) {
    SpillSpace space = new SpillSpace(directory, Long.MAX_VALUE);
    EmbeddedChannel client = new EmbeddedChannel();
    OutputSpool spool = new OutputSpool(client, space, Runnable::run, _ -> {}, () -> {});
    spool.spill(Unpooled.wrappedBuffer(new byte[100_000])).orElseThrow().send();
    assertThat(space.openFiles()).isOne();
    client.finish();
    spool.advance();
    assertThat(space.openFiles()).isZero();
  }
}
