package io.polarj.verify.sim.cluster;

import io.polarj.platform.random.RandomStream;
import io.polarj.verify.sim.os.Machine;
import io.polarj.verify.sim.os.SimOs;
import io.polarj.verify.sim.os.Tcp;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Runs one {@link Scenario} among rewritten classes, and prints its trace. */
@NullMarked
public final class Simulation {
  /** The trace has the whole reason. */
  private static final int MAX_REASON = 300;

  private final Plan plan;
  private final SimOs os;
  private final Tcp tcp;
  private @Nullable Scenario scenario;

  private Simulation(Plan plan) {
    this.plan = plan;
    os = new SimOs(plan.seed());
    tcp = new Tcp(os.scheduler(), new RandomStream(plan.seed()).split("tcp"));
  }

  /** Returns the verdict, which is one line and begins with {@code ok} or {@code FAILED}. */
  public static String run(String encodedPlan, boolean debug) {
    return new Simulation(Plan.decode(encodedPlan)).run(debug);
  }

  private String run(boolean debug) {
    Trace.install(os, debug);
    Machine clients = tcp.attach(new Machine(os, "clients", "127.0.0.10"));
    Optional<SimOs.Failure> failure = os.run(clients.start("operator"), this::runScenario);
    String figures =
        "hash=%016x events=%d virtual=%ds %s"
            .formatted(
                os.scheduler().traceHash(),
                os.scheduler().delivered(),
                os.scheduler().nowNanos() / 1_000_000_000,
                scenario == null ? "" : scenario.figures());
    if (failure.isEmpty()) {
      return "ok " + figures;
    }
    System.out.println("Threads at the failure:");
    os.dumpThreads(System.out::println);
    failure.get().cause().ifPresent(error -> error.printStackTrace(System.out));
    String reason = failure.get().toString();
    System.out.println(reason);
    return "FAILED " + figures + " " + reason.substring(0, Math.min(reason.length(), MAX_REASON));
  }

  private void runScenario() {
    scenario = new Scenario(os, tcp, plan);
    scenario.run();
  }
}
