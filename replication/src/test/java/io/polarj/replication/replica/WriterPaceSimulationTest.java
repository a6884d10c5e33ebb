package io.polarj.replication.replica;

import static io.polarj.replication.replica.SimWorld.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.background.Backpressure;
import io.polarj.replication.ReplicationSettings;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** R9: writers wait if all replicas lag, and never for a single straggler. */
@NullMarked
final class WriterPaceSimulationTest {
  private static final long MAX_LAG = 1 << 20;
  private static final long TICK = 10 * MILLI;
  private static final long WRITE_NANOS = 100_000;

  /** A replica applies 200 bytes per half of its {@code slowNanos}, so this one 130 KB/s. */
  private static final long SLOW_NANOS = 3 * MILLI;

  private static SimWorld world(long seed, int replicas) {
    SimWorld world = new SimWorld(seed, ReplicationSettings.defaults().withLimits(10_000, MAX_LAG));
    IntStream.range(0, replicas).forEach(_ -> world.addReplica(0));
    world.run(500 * MILLI);
    return world;
  }

  /** Writes 1 MB/s unless it must pause. Returns the number of ticks in which it has paused. */
  private static int write(SimWorld world, int seconds) {
    int paused = 0;
    for (long tick = 0; tick < seconds * 1000L * MILLI / TICK; tick++) {
      long lag = Math.max(0, world.volume.durable - world.primary.bounds.pacedLsn());
      long pause = Backpressure.pauseNanos(lag, MAX_LAG);
      paused += pause > 0 ? 1 : 0;
      world.primary.write(100 * TICK / (WRITE_NANOS + pause));
      world.run(TICK);
    }
    return paused;
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 2", "3, 15"})
  void replicasOfSimilarSpeedAllKeepTheirLeasesAndTheirRate(long seed, int replicas) {
    SimWorld world = world(seed, replicas);
    world.replicas.forEach(it -> it.slowNanos = SLOW_NANOS + world.random.nextLong(SLOW_NANOS / 2));

    assertThat(write(world, 40)).isPositive();

    assertThat(world.replicas)
        .allSatisfy(replica -> {
          assertThat(replica.generations).isOne();
          assertThat(replica.gate.open()).isTrue();
          assertThat(replica.applied).isGreaterThan(40 * 80_000);
        });
  }

  @Test
  void aStragglerIsEvictedAndDelaysNoWriter() {
    SimWorld world = world(4, 3);
    world.replicas.forEach(it -> it.slowNanos = SLOW_NANOS / 20);
    world.replicas.getFirst().slowNanos = SLOW_NANOS;

    assertThat(write(world, 6)).isZero();

    assertThat(world.replicas.getFirst().generations).isGreaterThan(1);
    assertThat(world.replicas.getLast().generations).isOne();
  }

  @ParameterizedTest
  @CsvSource({"false, false, 1", "true, true, 1", "true, false, 2"})
  void onlyAStragglerThatHoldsTheCheckpointIsEvictedBelowTheLimit(
      boolean checkpointIsTooOld, boolean allLag, int generations) {
    SimWorld world = world(6, 2);
    world.replicas.getFirst().slowNanos = 10 * SLOW_NANOS;
    world.replicas.getLast().slowNanos = allLag ? 10 * SLOW_NANOS : SLOW_NANOS / 20;
    world.primary.checkpointIsTooOld = checkpointIsTooOld;
    for (int tick = 0; tick < 60; tick++) {
      world.primary.write(10_000);
      world.run(TICK);
    }

    world.run(4000 * MILLI);

    world.primary.write(100);
    world.run(100 * MILLI);
    assertThat(world.primary.bounds.flushLsn() >= world.volume.durable).isEqualTo(generations > 1);
    world.run(15_000 * MILLI);
    assertThat(world.replicas.getFirst().generations).isEqualTo(generations);
    assertThat(world.replicas.getLast().generations).isOne();
  }

  @Test
  void aReplicaThatStaysSlowIsEvictedOnceTheOthersHaveRecovered() {
    SimWorld world = world(5, 2);
    write(world, 3);
    world.replicas.getLast().slowNanos = SLOW_NANOS / 20;

    write(world, 15);

    assertThat(world.replicas.getFirst().generations).isGreaterThan(1);
    assertThat(write(world, 2)).isZero();
  }
}
