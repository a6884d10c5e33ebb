package io.polarj.testbed.campaign;

import io.polarj.server.config.StartException;
import io.polarj.testbed.site.Sandbox;
import io.polarj.testbed.support.ProcessorUse;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Plays rounds of faults on a testbed under workloads. A failure is reported with the seed and the
 * faults so far, and leaves a thread dump in each role's log. Not thread-safe.
 */
@NullMarked
public final class Campaign {
  /** Adds the workloads, plays the rounds, and makes any further checks. */
  public interface Script {
    void run(Campaign campaign) throws IOException, SQLException;
  }

  private final Testbed testbed;
  private final List<Workload> workloads = new ArrayList<>();
  private final ArrayDeque<ActiveFault> active = new ArrayDeque<>();
  private final List<String> played = new ArrayList<>();
  private String phase = "the start";
  private ProcessorUse phaseStart = ProcessorUse.now();

  private Campaign(Testbed testbed) {
    this.testbed = testbed;
  }

  public static void run(Testbed testbed, long seed, Script script) {
    Campaign campaign = new Campaign(testbed);
    try {
      testbed.start();
      script.run(campaign);
    } catch (IOException | SQLException | RuntimeException e) {
      StartException failure = new StartException(campaign.report(seed, e), e);
      campaign.abandon(failure, e);
      throw failure;
    }
  }

  /** Workloads are called in the order of their addition, and closed in reverse. */
  public <W extends Workload> W add(W workload) {
    workloads.add(workload);
    return workload;
  }

  /** Plays the rounds, and then {@link #finish}es. */
  public void play(Stream<Round> rounds) throws IOException {
    playSome(rounds);
    finish();
  }

  /** Plays the rounds, and leaves the workloads running. */
  public void playSome(Stream<Round> rounds) throws IOException {
    awaitProgress();
    for (Iterator<Round> each = rounds.iterator(); each.hasNext(); ) {
      play(each.next());
    }
  }

  /** Stops the workloads, and runs their final checks. */
  public void finish() {
    begin("the final checks");
    List<Workload> all = List.copyOf(workloads);
    while (!workloads.isEmpty()) {
      workloads.removeLast().close();
    }
    all.forEach(Workload::finish);
  }

  private void play(Round round) throws IOException {
    begin("round " + round.number());
    long start = System.nanoTime();
    Testbed.Injector injector = testbed.chooseVictims(round);
    played.add(
        "%s at %s: %s on %s"
            .formatted(phase, Instant.now().truncatedTo(ChronoUnit.SECONDS), round, injector));
    System.out.println(played.getLast());

    workloads.forEach(workload -> workload.beforeFaults(round));
    for (Fault fault : round.faults()) {
      active.push(injector.inject(fault));
      workloads.forEach(workload -> workload.injected(round, fault));
    }
    injector.hold(round);
    workloads.forEach(workload -> workload.duringFaults(round));
    for (Fault fault : round.faults().reversed()) {
      active.pop().end();
      workloads.forEach(workload -> workload.ended(fault));
    }

    injector.awaitRecovery();
    awaitProgress();
    workloads.forEach(workload -> workload.checkRound(round));
    System.out.printf(
        "  took %d s; %s%n",
        Duration.ofNanos(System.nanoTime() - start).toSeconds(), processorUse());
  }

  private void awaitProgress() throws IOException {
    for (Workload workload : workloads) {
      workload.awaitProgress();
    }
  }

  private void begin(String name) {
    phase = name;
    phaseStart = ProcessorUse.now();
  }

  private ProcessorUse.Shares processorUse() {
    return ProcessorUse.now().since(phaseStart);
  }

  private String report(long seed, Exception e) {
    Throwable cause = e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
    return "the campaign with seed %d has failed in %s: %s\nMeanwhile: %s\nThe faults so far:\n  %s"
        .formatted(
            seed,
            phase,
            Sandbox.describe(cause),
            processorUse(),
            played.isEmpty() ? "none" : String.join("\n  ", played));
  }

  /** The dumps come first, because they show where the stuck cluster waits. */
  private void abandon(StartException failure, Exception cause) {
    List<AutoCloseable> steps = new ArrayList<>();
    steps.add(() -> testbed.dumpThreads(cause));
    active.forEach(fault -> steps.add(fault::end));
    steps.addAll(workloads.reversed());
    for (AutoCloseable step : steps) {
      try {
        step.close();
      } catch (Exception e) {
        failure.addSuppressed(e);
      }
    }
  }
}
