package io.polarj.pfs.polarswitch.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.pfs.polarswitch.FakeChunkServers;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills the daemon and the client at every step. */
@Tag("heavy")
@Tag("nightly")
final class RingDeathTest {
  private static final int EDGE = FakeChunkServers.CHUNK_BYTES;
  private static final int VERSIONS = 3;

  private static List<RingSimulation.Lane> lanes(RingSimulation world) {
    return List.of(
        world.new Lane(0, 4096, VERSIONS),
        world.new Lane(8192, 16384, VERSIONS),
        world.new Lane(65536, 4096, VERSIONS),
        world.new Lane(131072, 4096, VERSIONS),
        world.new Lane(EDGE - 8192, 16384, VERSIONS), // a write in two chunks
        world.new Lane(2 * EDGE, 4096, VERSIONS));
  }

  @ParameterizedTest(name = "{0} rings")
  @ValueSource(ints = {1, 3})
  void daemonCrashAtAnyStepNeitherLosesNorResurrectsWrites(int rings) {
    int step = 0;
    for (boolean died = true; died; step++) {
      RingSimulation world = new RingSimulation(rings, step, step, step * 7 % 60);
      List<RingSimulation.Lane> lanes = lanes(world);
      lanes.forEach(RingSimulation.Lane::next);
      world.time.run(3_000);
      for (RingSimulation.Lane lane : lanes) {
        lane.check();
      }
      assertThat(world.idle()).isTrue();
      assertThat(world.broken).isEmpty();
      died = world.daemons.getFirst().process.dead();
    }
    assertThat(step).as("steps at which it died").isGreaterThan(150);
  }

  /** After waking, the daemon executes requests that the client has already retried elsewhere. */
  @ParameterizedTest(name = "{0} rings")
  @ValueSource(ints = {1, 3})
  void pausedDaemonIsAbandonedAndHarmlessAfterResuming(int rings) {
    int tasks = 1;
    int left = 0;
    for (boolean slept = true; slept; tasks++) {
      RingSimulation world = new RingSimulation(rings, tasks);
      RingSimulation.Daemon sleeper = world.daemons.getFirst();
      sleeper.process.sleepAfter(tasks, 4_500_000_000L);
      List<RingSimulation.Lane> lanes = lanes(world);
      lanes.forEach(RingSimulation.Lane::next);
      world.time.run(4_000);
      slept = sleeper.process.slept();
      if (slept && !sleeper.served.isEmpty()) {
        lanes.forEach(RingSimulation.Lane::check);
        left += world.left.size();
      }
      world.time.run(2_000);
      lanes.forEach(RingSimulation.Lane::check);
      assertThat(world.idle()).isTrue();
      assertThat(world.broken).isEmpty();
    }
    assertThat(left).as("abandoned sessions").isGreaterThan(60);
  }

  @ParameterizedTest(name = "{0} rings")
  @ValueSource(ints = {1, 3})
  void clientThatDiesAtAnyMomentLeavesNothingBehind(int rings) {
    for (int micros = 100; micros < 20_000; micros += 90) {
      RingSimulation world = new RingSimulation(rings, micros);
      lanes(world).forEach(RingSimulation.Lane::next);
      world.time.schedule(micros * 1_000L, world::killClient);
      world.time.run(1_000);
      RingSimulation.Daemon daemon = world.daemons.getFirst();
      assertThat(daemon.open()).isZero();
      assertThat(world.time.idle()).as("nothing ticks any more").isTrue();
      assertThat(RingSimulation.holds(daemon.memory, RingSimulation.LEFT))
          .as("its memory is untouched")
          .isTrue();
    }
  }
}
