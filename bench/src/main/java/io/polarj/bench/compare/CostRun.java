package io.polarj.bench.compare;

import io.polarj.bench.jdbc.Workload;
import io.polarj.bench.process.MachineUsage;
import io.polarj.bench.process.ProcessMeter;
import io.polarj.bench.process.Usage;
import io.polarj.bench.sysbench.NativeSysbench;
import io.polarj.bench.sysbench.NativeSysbench.Second;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the C sysbench on one server. The caller advances it second by second, first through the
 * warm-up and then through a {@link Measurement}. Not thread-safe.
 */
@NullMarked
final class CostRun implements AutoCloseable {
  /** Reading all threads takes some milliseconds, which the server then lacks. */
  private static final int SECONDS_PER_SAMPLE = 5;

  record Plan(
      Workload workload,
      int threads,
      int minWarmupSeconds,
      int maxWarmupSeconds,
      int seconds,
      List<String> counters) {}

  interface Machine {
    MachineUsage read() throws IOException;
  }

  private final Deployment server;
  private final Plan plan;
  private final Connection connection;
  private final ObservedWarmup observed;
  private final NativeSysbench client;
  private final List<Second> warmup = new ArrayList<>();

  CostRun(Deployment server, Plan plan) throws IOException, SQLException, InterruptedException {
    this.server = server;
    this.plan = plan;
    Target target = server.target();
    Workload workload = plan.workload();
    BackgroundWork work =
        new BackgroundWork(
            target.engine(workload.dataset().tables().getFirst()), workload.writes());
    connection = target.endpoint().connect();
    observed =
        new ObservedWarmup(connection, work, plan.minWarmupSeconds(), plan.maxWarmupSeconds());
    try {
      client = new NativeSysbench(workload, target.endpoint(), plan.threads());
    } catch (IOException e) {
      connection.close();
      throw e;
    }
  }

  /** Waits for one more second of the warm-up, and returns whether that was enough. */
  boolean warmUp() throws IOException, SQLException, InterruptedException {
    warmup.add(nextSecond());
    return observed.isOver(warmup.size());
  }

  private Second nextSecond() throws IOException, InterruptedException {
    Optional<Long> ended = server.processes().ended();
    if (ended.isPresent()) {
      throw new IOException(
          "%s: process %d has ended. See the server's log.".formatted(server.name(), ended.get()));
    }
    try {
      return client.next();
    } catch (IOException e) {
      throw new IOException(server.name() + ": " + e.getMessage(), e);
    }
  }

  /** Reads the members' state under load, which may take longer than a second. */
  Deployment.Progress progress() throws SQLException, InterruptedException {
    return server.progress(plan.counters());
  }

  /** Adds the seconds that have passed meanwhile to the warm-up, and waits for the next one. */
  void catchUp() throws IOException, InterruptedException {
    while (client.hasOutput()) {
      warmup.add(nextSecond());
    }
    warmup.add(nextSecond());
  }

  @Override
  public void close() throws SQLException {
    client.close();
    connection.close();
  }

  /** Begins and ends just after a second's report, so that all counts cover the same time. */
  final class Measurement {
    private final Machine machine;
    private final MachineUsage machineAtStart;
    private final ProcessMeter clientMeter = new ProcessMeter(client.pid());
    private final List<ProcessMeter> meters = new ArrayList<>();
    private final List<Second> measured = new ArrayList<>();
    private final Map<String, Usage> roles = new TreeMap<>();
    private Usage clientUsage = Usage.NONE;
    private MachineUsage machineUsage = MachineUsage.NONE;

    Measurement(Machine machine) throws IOException {
      this.machine = machine;
      machineAtStart = machine.read();
      for (long pid : server.processes().pids()) {
        meters.add(new ProcessMeter(pid));
      }
    }

    void measureSecond() throws IOException, InterruptedException {
      measured.add(nextSecond());
      if (measured.size() == plan.seconds()) {
        machineUsage = machine.read().minus(machineAtStart);
        clientUsage = clientMeter.usage();
        for (ProcessMeter meter : meters) {
          roles.merge(meter.role(), meter.usage(), Usage::plus);
        }
      } else if (measured.size() % SECONDS_PER_SAMPLE == 0) {
        for (ProcessMeter meter : meters) {
          meter.sample();
        }
      }
    }

    Cost cost(String pairedWith, Deployment.Progress start, Deployment.Progress end)
        throws IOException {
      double transactions = Cost.transactions(measured);
      if (transactions == 0) {
        throw new IOException(server.name() + ": no transaction completed. See the server's log.");
      }
      // The members' state spans a slightly longer time than the measured seconds.
      double share = plan.seconds() * 1e9 / (end.nanoTime() - start.nanoTime());
      Map<String, Long> counters = new TreeMap<>();
      end.counters()
          .forEach((name, value) ->
              counters.put(
                  name, Math.round(share * (value - start.counters().getOrDefault(name, 0L)))));
      Workload workload = plan.workload();
      return new Cost(
          server.name(),
          new Cost.Load(
              workload.name(),
              workload.description(),
              plan.threads(),
              server.target().endpoint().prepared()),
          pairedWith,
          observed.conditions(plan.seconds()),
          warmup,
          measured,
          roles,
          clientUsage,
          machineUsage,
          workload.writes() ? Cost.Backlog.of(start, end, transactions / share) : Cost.Backlog.NONE,
          counters);
    }
  }
}
