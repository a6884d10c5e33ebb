package io.polarj.pfs.polarswitch.ring;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that copies to and from shared memory do not block other requests. */
final class RingCopyTest {
  private final RingSimulation world = new RingSimulation(1, 1);
  private final List<String> ended = new ArrayList<>();

  private ClientRequest request(String name, int kind, long offset, int bytes) {
    MemorySegment memory = Arena.ofAuto().allocate(bytes, RingArea.UNIT).fill((byte) 3);
    long deadline = world.time.nanoTime() + 30_000_000_000L;
    return new ClientRequest(
        kind,
        offset,
        bytes,
        memory,
        deadline,
        error -> {
          assertThat(error).isNull();
          ended.add(name);
        },
        0);
  }

  private void submit(ClientRequest request) {
    world.client.submit(request, world.time.nanoTime());
  }

  @Test
  void requestsCompleteWhileAnotherIsCopying() {
    world.time.run(10);
    ClientRequest slow = request("slow", RingRequest.WRITE, 0, 4096);
    assertThat(world.client.reserve(slow)).isTrue();
    submit(request("write", RingRequest.WRITE, 4096, 4096));
    submit(request("read", RingRequest.READ, 8192, 4096));
    world.time.run(1_000);
    assertThat(ended).containsExactlyInAnyOrder("write", "read");
    slow.copyIn();
    submit(slow);
    world.time.run(1_000);
    assertThat(ended).hasSize(3).endsWith("slow");
    assertThat(RingSimulation.holds(MemorySegment.ofArray(world.servers.bytes(0, 4096)), 3))
        .isTrue();
  }

  /** The large request needs the whole buffer, so it waits for the earlier small one. */
  @Test
  void requestWithABufferDoesNotQueueBehindOneWithout() {
    world.time.run(10);
    ClientRequest small = request("small", RingRequest.WRITE, 0, 4096);
    assertThat(world.client.reserve(small)).isTrue();
    submit(request("large", RingRequest.READ, 0, RingArea.MAX_TRANSFER_BYTES));
    ClientRequest late = request("late", RingRequest.WRITE, 4096, 4096);
    assertThat(world.client.reserve(late)).as("it would keep the large one waiting").isFalse();
    submit(late);
    small.copyIn();
    submit(small);
    world.time.run(1_000);
    assertThat(ended).containsExactly("small", "large", "late");
    assertThat(world.client.idle()).isTrue();
  }
}
