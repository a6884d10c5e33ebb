package io.polarj.bench.compare;

import io.polarj.bench.process.Alternation;
import io.polarj.bench.process.MachineUsage;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;

/** Measures one server alone, or two in turns. */
@NullMarked
record CostRuns(CostRun.Plan plan) {
  private record Participant(CostRun run, CostRun.Machine machine, String pairedWith) {}

  List<Cost> alone(Deployment server) throws IOException, SQLException, InterruptedException {
    try (CostRun run = new CostRun(server, plan)) {
      return measure(List.of(new Participant(run, MachineUsage::read, "")));
    }
  }

  /** The clients are not stopped. Each waits for its server, and keeps reporting on time. */
  List<Cost> paired(Deployment first, Deployment second)
      throws IOException, SQLException, InterruptedException {
    try (CostRun firstRun = new CostRun(first, plan);
        CostRun secondRun = new CostRun(second, plan);
        Alternation alternation = new Alternation(first.processes(), second.processes())) {
      Future<?> turns = alternation.start();
      List<Cost> costs =
          measure(
              List.of(
                  new Participant(firstRun, () -> alternation.machineUsage(0), second.name()),
                  new Participant(secondRun, () -> alternation.machineUsage(1), first.name())));
      if (turns.isDone()) {
        throw new IOException("the servers stopped taking turns: " + turns.exceptionNow());
      }
      return costs;
    }
  }

  private List<Cost> measure(List<Participant> participants)
      throws IOException, SQLException, InterruptedException {
    List<CostRun> runs = participants.stream().map(Participant::run).toList();
    warmUp(runs);
    List<Deployment.Progress> before = progress(runs);
    List<CostRun.Measurement> measurements = new ArrayList<>();
    for (Participant participant : participants) {
      participant.run.catchUp();
      measurements.add(participant.run.new Measurement(participant.machine));
    }
    for (int second = 0; second < plan.seconds(); second++) {
      for (CostRun.Measurement measurement : measurements) {
        measurement.measureSecond();
      }
    }
    List<Deployment.Progress> after = progress(runs);
    List<Cost> costs = new ArrayList<>();
    for (int i = 0; i < runs.size(); i++) {
      costs.add(
          measurements.get(i).cost(participants.get(i).pairedWith, before.get(i), after.get(i)));
    }
    return costs;
  }

  private static void warmUp(List<CostRun> runs)
      throws IOException, SQLException, InterruptedException {
    boolean allWarm;
    do {
      allWarm = true;
      for (CostRun run : runs) {
        allWarm &= run.warmUp();
      }
    } while (!allWarm);
  }

  private static List<Deployment.Progress> progress(List<CostRun> runs)
      throws SQLException, InterruptedException {
    List<Deployment.Progress> progress = new ArrayList<>();
    for (CostRun run : runs) {
      progress.add(run.progress());
    }
    return progress;
  }
}
