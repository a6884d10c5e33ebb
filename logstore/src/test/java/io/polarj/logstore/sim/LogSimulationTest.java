package io.polarj.logstore.sim;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.polarj.logstore.protocol.LogProbe;
import io.polarj.platform.loop.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/**
 * Runs the production state machines under seeded faults. {@code -Dpolarj.seeds=N} sets the number
 * of seeds, and {@code -Dpolarj.seed=N} the first.
 */
@Tag("slow")
class LogSimulationTest {
  private static final int SLICE = 150;
  private static final int CAMPAIGN = 20_000;

  @BeforeAll
  static void silenceWarningsAboutInjectedFaults() {
    ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger("io.polarj.logstore"))
        .setLevel(Level.ERROR);
  }

  @Test
  void invariantsHoldAndTheLogProgressesUnderFaults() {
    long first = Long.getLong("polarj.seed", 1);
    int seeds =
        Integer.getInteger(
            "polarj.seeds", Boolean.getBoolean("polarj.campaign") ? CAMPAIGN : SLICE);
    Map<String, Long> reached = new TreeMap<>();
    for (long seed = first; seed < first + seeds; seed++) {
      World world = run(seed);
      world.scheduler.probes().keySet().forEach(probe -> reached.merge(probe, 1L, Long::sum));
      reached.merge("total events", world.scheduler.delivered(), Long::sum);
      reached.merge("total batches", (long) world.oracle.durableBatches(), Long::sum);
      reached.merge("total pages", world.oracle.checkedPages(), Long::sum);
    }
    System.out.println(seeds + " seeds from " + first + " reached " + reached);
    if (seeds >= SLICE) {
      List<Probe> expected = new ArrayList<>(List.of(LogProbe.values()));
      expected.addAll(List.of(World.Event.values()));
      if (seeds < CAMPAIGN) {
        // A slice may miss these, so LogNodeTest and PageServerTest cause them.
        expected.removeAll(List.of(LogProbe.TORN_FRAME, LogProbe.PAGE_SERVER_VACATED));
      }
      assertThat(reached.keySet())
          .as("events that some seed has reached")
          .containsAll(expected.stream().map(Probe::name).toList());
    }
  }

  @Test
  void aSeedDeterminesTheRun() {
    for (long seed = 1; seed <= 3; seed++) {
      assertThat(run(seed).scheduler.traceHash()).isEqualTo(run(seed).scheduler.traceHash());
    }
  }

  private static World run(long seed) {
    try {
      Simulation simulation = new Simulation(seed);
      simulation.run();
      return simulation.world;
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
    }
  }
}
