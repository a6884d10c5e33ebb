package io.polarj.verify.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.testbed.campaign.Fault;
import io.polarj.verify.sim.cluster.Layout;
import io.polarj.verify.sim.cluster.Mutant;
import io.polarj.verify.sim.cluster.Plan;
import io.polarj.verify.sim.cluster.Simulation;
import io.polarj.verify.sim.coverage.BranchCoverage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@NullMarked
@Tag("heavy")
class SimulatedClusterTest {
  @SuppressWarnings("NullAway.Init") // JUnit runs patchTheJdk first.
  private static SeedJvms jvms;

  @BeforeAll
  static void patchTheJdk() throws IOException {
    jvms = new SeedJvms();
  }

  @AfterAll
  static void deleteTheClasses() {
    jvms.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"run --seeds 0", "run --threads 0", "run --faults=,", "replay --rounds -1"})
  void anOptionOutOfRangeIsAUsageError(String arguments) {
    StringWriter message = new StringWriter();
    CommandLine command = new CommandLine(new DatabaseCommand()).setErr(new PrintWriter(message));
    assertThat(command.execute(arguments.split(" "))).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(message.toString()).startsWith(arguments.split("[ =]", -1)[1] + " must");
  }

  @ParameterizedTest
  @CsvSource({
    "kill-node, KILL",
    "freeze-node, FREEZE",
    "kill-chunkserver, KILLED_SERVER",
    "kill-polarctrl, KILLED_POLARCTRL",
    "power-loss, KILL_HOST",
    "KILL_UNHEARD_NODE, KILL_UNHEARD_NODE"
  })
  void aFaultKeepsItsReleasedName(String name, Fault fault) {
    assertThat(new DatabaseCommand.FaultNames().convert(name)).isEqualTo(fault);
  }

  @Test
  void aFaultOfRealHostsOnlyIsRefused() {
    assertThatThrownBy(() -> new DatabaseCommand.FaultNames().convert("replace"))
        .hasMessageContainingAll("'replace' is not a fault", "clock-jump");
  }

  private static Plan plan(long seed, int rounds, Fault... faults) {
    return new Plan(seed, rounds, List.of(faults), Layout.SINGLE, Mutant.NONE);
  }

  private static Verdict run(Class<?> program, Plan plan) throws Exception {
    List<String> trace = new ArrayList<>();
    Verdict verdict = jvms.run(program, plan, false, trace::add);
    assertThat(verdict.passed()).as("%s%n%s", plan.options(), String.join("\n", trace)).isTrue();
    return verdict;
  }

  @Test
  void anEngineAndItsReplicaRepeatFiftySeedsInAnotherJvm() throws Exception {
    Verdict first = run(EngineAndReplica.class, plan(1, 50));
    assertThat(first.line().split(" ", -1)).hasSize(51).doesNotHaveDuplicates();
    assertThat(run(EngineAndReplica.class, plan(1, 50))).isEqualTo(first);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 101, 201})
  void anyFiftySeedsDetectAReaderThatCombinesPagesAcrossASplit(long first) throws Exception {
    Plan plan = new Plan(first, 50, List.of(), Layout.SINGLE, Mutant.NO_OUTDATED_CHECK);
    assertThat(jvms.run(EngineAndReplica.class, plan, false, _ -> {}).line())
        .contains("R4: a descent has missed the counter");
  }

  @Test
  void anEngineAndItsReplicaDetectDroppedRedoThatACachedPageLacks() throws Exception {
    run(EngineAndReplica.UnreadPages.class, plan(1, 2));
    Plan plan = new Plan(1, 1, List.of(), Layout.SINGLE, Mutant.NO_SWEEP);
    assertThat(jvms.run(EngineAndReplica.UnreadPages.class, plan, false, _ -> {}).line())
        .contains("R3: cached pages lack changes");
  }

  @Test
  void processesAndSocketsFailAsRealOnesAndEscapesFailTheRun() throws Exception {
    List<String> output = new ArrayList<>();
    jvms.run(SmallPrograms.class, plan(1, 0), false, output::add);
    String escaped = " at 0 s: code has escaped from the simulation: java.lang.Error: main ";
    assertThat(output)
        .containsExactly(
            "kill at 3 s: the monitor is free",
            "freeze at 7 s: the thread runs",
            "partition at 0 s: the server has received 1",
            "partition at 7 s: the server has received 2",
            "partition at 8 s: the server has received 1",
            "partition at 18 s: the client is closed",
            "deadlock at 0 s: all threads wait forever",
            "socket" + escaped + "opened a real socket",
            "initializer" + escaped + "blocked in a class initializer or under a native method",
            "ok ");
  }

  @Test
  @Tag("nightly")
  void waitingInASystemCallFailsTheRun() throws Exception {
    assertThat(jvms.run(SmallPrograms.ReadsStandardInput.class, plan(1, 0), false, _ -> {}).line())
        .isEqualTo("FAILED code has escaped from the simulation: an event does not end");
  }

  @Test
  void aClusterSurvivesFaultsAndRunsTheSameWithDebugLinesAndCoverage(@TempDir Path records)
      throws Exception {
    Plan plan = plan(1, 12);
    Verdict verdict = run(Simulation.class, plan);
    assertThat(verdict.figure("rounds")).isEqualTo(12);
    BranchCoverage coverage = BranchCoverage.in(records);
    try (SeedJvms probed = new SeedJvms(coverage)) {
      assertThat(probed.run(Simulation.class, plan, true, _ -> {})).isEqualTo(verdict);
    }
    assertThat(coverage.report())
        .anyMatch(line -> line.matches(" +engine.trx +[1-9]\\d{2,} of .*"));
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 3, 4, 5})
  @Tag("nightly")
  void aClusterSurvivesAllFaults(long seed) throws Exception {
    assertThat(run(Simulation.class, plan(seed, 250)).figure("failovers")).isPositive();
  }

  @ParameterizedTest
  @CsvSource({"STANDBY, 1", "STANDBY, 2", "STANDBY, 3", "TWO_INSTANCES, 1"})
  @Tag("nightly")
  void twoDatabasesSurviveAllFaults(Layout layout, long seed) throws Exception {
    Plan plan = new Plan(seed, 20, List.of(), layout, Mutant.NONE);
    assertThat(run(Simulation.class, plan).figure("rounds")).isEqualTo(20);
  }

  @Test
  @Tag("nightly")
  void fifteenReplicasSurviveAllFaults() throws Exception {
    Plan plan = new Plan(1, 25, List.of(), Layout.FIFTEEN_REPLICAS, Mutant.NONE);
    assertThat(run(Simulation.class, plan).figure("failovers")).isPositive();
  }

  @Test
  @Tag("nightly")
  void clientsAndFailoversProgressBetweenRepeatedPauses() throws Exception {
    Plan plan = plan(1, 20, Fault.STUTTER_PROCESS, Fault.STUTTER_HOST, Fault.STUTTER_EVERYWHERE);
    assertThat(run(Simulation.class, plan).figure("failovers")).isPositive();
  }

  @Test
  @Tag("nightly")
  void switchoversCarryEveryIdleTransaction() throws Exception {
    assertThat(run(Simulation.class, plan(1, 40, Fault.SWITCHOVER)).figure("carried")).isPositive();
  }

  @ParameterizedTest
  @CsvSource({
    "NO_DURABILITY_WAIT, DROP_OUTGOING, 3, SINGLE",
    "NO_LEASE_WAIT, ISOLATE_NODE, 8, SINGLE",
    "NO_LEASE_CHECK, DROP_INCOMING, 8, SINGLE",
    "NO_FLUSH_BOUND, ISOLATE_NODE, 3, SINGLE",
    "EARLY_PURGE, DROP_LINK, 3, SINGLE",
    "NO_CHECKPOINT_RECEIPTS, KILL_UNHEARD_NODE, 4, SINGLE",
    "NO_CARRIED_LOCKS, SWITCHOVER, 4, SINGLE",
    "HELD_UNDO_DELAYS, KILL, 2, SINGLE",
    "NO_BUILD_SNAPSHOT, KILL, 40, SINGLE",
    "NO_STANDBY_WAIT, KILL, 1, STANDBY",
    "UNSHIPPED_RECEIPT, KILL, 1, STANDBY"
  })
  @Tag("nightly")
  void oneOfFiveSeedsDetectsAMutantAndRepeatsItsFailure(
      Mutant mutant, Fault fault, int rounds, Layout layout) throws Exception {
    for (long seed = 1; seed <= 5; seed++) {
      Plan plan = new Plan(seed, rounds, List.of(fault), layout, mutant);
      Verdict verdict = jvms.run(Simulation.class, plan, false, _ -> {});
      if (!verdict.passed()) {
        assertThat(jvms.run(Simulation.class, plan, false, _ -> {})).isEqualTo(verdict);
        run(Simulation.class, new Plan(seed, rounds, List.of(fault), layout, Mutant.NONE));
        return;
      }
    }
    throw new AssertionError("no seed has detected " + mutant);
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_SMALL_ROLLBACK", "NO_DDL_BARRIER"})
  @Tag("nightly")
  void threeOfFiveSeedsDetectAMutantWithTheDefaultFaults(Mutant mutant) throws Exception {
    List<Verdict> verdicts = new ArrayList<>();
    int detections = 0;
    for (long seed = 1; seed <= 5 && detections < 3; seed++) {
      Plan plan = new Plan(seed, 25, List.of(), Layout.SINGLE, mutant);
      verdicts.add(jvms.run(Simulation.class, plan, false, _ -> {}));
      detections += verdicts.getLast().line().contains("Anomaly: ") ? 1 : 0;
    }
    assertThat(detections).as("%s", verdicts).isEqualTo(3);
  }
}
