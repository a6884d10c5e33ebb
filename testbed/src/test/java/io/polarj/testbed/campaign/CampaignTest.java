package io.polarj.testbed.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.server.config.StartException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The harness on a testbed and a workload that record their calls, and fail at a chosen one. */
@NullMarked
final class CampaignTest {
  private static final long SEED = 77;
  private static final List<String> CALLS =
      List.of(
          "start",
          "progress",
          "before",
          "inject lost-archive",
          "injected lost-archive",
          "inject kill",
          "injected kill",
          "during",
          "end kill",
          "ended kill",
          "end lost-archive",
          "ended lost-archive",
          "recovery",
          "progress",
          "check",
          "close",
          "finish");

  @Test
  void faultsOverlapAndEndInReverseBeforeTheChecks() {
    Recorder recorder = new Recorder("");
    recorder.play();
    assertThat(recorder.calls).isEqualTo(CALLS);
  }

  @Test
  void aFailureOfAnyStepIsReportedAndLeavesNoFaultOrClientBehind() {
    for (String failing : CALLS.subList(1, CALLS.size())) {
      Recorder recorder = new Recorder(failing);
      assertThatThrownBy(recorder::play).hasMessageContainingAll("seed 77", "broken " + failing);
      assertThat(recorder.active).as(failing).isZero();
      assertThat(recorder.calls).as(failing).containsOnlyOnce("close", "dump");
    }
  }

  @Test
  void theReportNamesTheRoundItsFaultsAndTheirVictims() {
    assertThatThrownBy(new Recorder("check")::play)
        .hasMessageContainingAll("failed in round", "lost-archive + kill on h1");
  }

  @Test
  void singleFaultsAllOccurBeforeAnyRepeats() {
    Set<Fault> all = EnumSet.allOf(Fault.class);
    for (long seed = 0; seed < 20; seed++) {
      for (Stream<Round> rounds :
          List.of(new FaultDeck(all, seed).shuffled(), new FaultDeck(all, seed).inTurn())) {
        assertThat(rounds.limit(all.size()).flatMap(round -> round.faults().stream()))
            .as("seed %d", seed)
            .containsExactlyInAnyOrderElementsOf(all);
      }
    }
  }

  @Test
  void chainedRoundsDrawEachFaultByItsWeight() {
    List<Round> rounds =
        new FaultDeck(
                List.of(Fault.KILL, Fault.KILL, Fault.KILL, Fault.SWITCHOVER),
                List.of(Round.Role.NODE),
                SEED)
            .chained()
            .limit(10_000)
            .toList();
    assertThat(rounds.stream().filter(round -> round.faults().getFirst() == Fault.KILL).count())
        .isBetween(7_000L, 8_000L);
    assertThat(rounds.stream().filter(round -> round.faults().size() > 1).count())
        .isBetween(2_500L, 3_500L);
  }

  private static final class Recorder implements Testbed, Testbed.Injector, Workload {
    private final List<String> calls = new ArrayList<>();
    private final String failing;
    private int active;

    Recorder(String failing) {
      this.failing = failing;
    }

    void play() {
      Campaign.run(
          this,
          SEED,
          campaign -> {
            campaign.add(this);
            campaign.play(
                new FaultDeck(Set.of(Fault.KILL, Fault.LOST_ARCHIVE), SEED)
                    .overlapping()
                    .filter(round -> round.faults().size() == 2)
                    .limit(1)
                    .map(round -> round.lasting(0, 0)));
          });
    }

    private void call(String name) {
      calls.add(name);
      if (name.equals(failing)) {
        throw new StartException("broken " + name);
      }
    }

    @Override
    public ActiveFault inject(Fault fault) {
      call("inject " + fault);
      active++;
      return () -> {
        active--;
        call("end " + fault);
      };
    }

    @Override
    public Injector chooseVictims(Round round) {
      return this;
    }

    @Override
    public void dumpThreads(Throwable failure) {
      calls.add("dump");
    }

    @Override
    public String toString() {
      return "h1";
    }

    @Override
    public void start() {
      call("start");
    }

    @Override
    public void awaitRecovery() {
      call("recovery");
    }

    @Override
    public void beforeFaults(Round round) {
      call("before");
    }

    @Override
    public void injected(Round round, Fault fault) {
      call("injected " + fault);
    }

    @Override
    public void duringFaults(Round round) {
      call("during");
    }

    @Override
    public void ended(Fault fault) {
      call("ended " + fault);
    }

    @Override
    public void awaitProgress() {
      call("progress");
    }

    @Override
    public void checkRound(Round round) {
      call("check");
    }

    @Override
    public void close() {
      call("close");
    }

    @Override
    public void finish() {
      call("finish");
    }
  }
}
