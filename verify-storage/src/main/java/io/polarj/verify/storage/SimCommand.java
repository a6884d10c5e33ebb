package io.polarj.verify.storage;

import io.polarj.verify.storage.fault.CrashPoint;
import io.polarj.verify.storage.fault.FaultPlan;
import io.polarj.verify.storage.model.ModelCheck;
import io.polarj.verify.storage.mutant.InjectedBug;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The {@code polarj sim} command: runs, replays, fuzzes and minimizes simulations.
 *
 * <p>Exit codes: 0 all runs passed, 1 an invariant was violated, 2 only liveness failures, 3 a seed
 * was nondeterministic, 4 invalid arguments.
 */
public final class SimCommand {
  public static final int PASSED = 0;
  public static final int INVARIANT_VIOLATED = 1;
  public static final int NOT_RECOVERED = 2;
  public static final int NOT_DETERMINISTIC = 3;
  public static final int BAD_ARGUMENTS = 4;

  public static final String USAGE =
      """
      polarj sim run --scenario NAME [--seed N] [--count N] [--budget SECONDS]
      polarj sim replay --scenario NAME --seed N [--faults LIST] [--clients N] [--chaos MILLIS] [--crash POINT]
      polarj sim fuzz [--budget SECONDS] [--seed N] [--threads N]
      polarj sim determinism [--scenario NAME] [--seed N] [--count N]
      polarj sim crash-points [--scenario NAME] [--seed N] [--step N]
      polarj sim shrink --scenario NAME --seed N [--runs N]
      polarj sim campaign --seeds N [--seed N] [--threads N] [--state FILE]
      polarj sim planted [--plant BUG] [--seeds N] [--threads N]
        NAME          raft, elections, members, replaced-disk, cluster, bit-rot, power-cut, tight-log, lost-node, lost-write, ctrl-away, snapshots, discards, pages, page-snapshots, short-circuit, idle, idle-lost-node, minority, pauses, paxos; run also accepts model
        run           seeds N, N+1, ... (from 1), count of them (20), no new one after the budget
        replay        one seed twice: both runs must be identical; takes the options that shrink prints
        fuzz          random scenarios on all cores until the budget is spent (60) or a run fails; the first seed is drawn and printed
        determinism   every seed (20) of one or all scenarios twice: the hashes of all events must be the same
        crash-points  a power failure after every (Nth) disk request of a short run: on one host, on all, and again in recovery
        shrink        minimizes the faults, clients and time of a failure (not for paxos, minority or pauses) and prints how to replay it
        campaign      N seeds, from 1, of all scenarios in fixed shares; resumes after an interruption; ends with a table
        planted       every injected bug (or one) from seed 1, up to N (200), until a run detects it
        model         the exhaustive check of the consensus rules; takes no seeds
        --plant BUG   on run, replay, shrink: injects a bug, to check that it is detected
      """;

  private final PrintStream out;
  private final TreeMap<String, String> options = new TreeMap<>();

  private SimCommand(PrintStream out) {
    this.out = out;
  }

  /** Runs the command with the arguments after {@code polarj sim} and returns the exit code. */
  public static int run(List<String> arguments, PrintStream out) {
    SimCommand command = new SimCommand(out);
    try {
      return command.dispatch(arguments);
    } catch (IllegalArgumentException bad) {
      out.println(bad.getMessage());
      out.print(USAGE);
      return BAD_ARGUMENTS;
    }
  }

  private int dispatch(List<String> arguments) {
    String verb = arguments.isEmpty() ? "" : arguments.getFirst();
    Set<String> known =
        switch (verb) {
          case "run" -> Set.of("--scenario", "--seed", "--count", "--budget", "--plant");
          case "replay" ->
              Set.of(
                  "--scenario", "--seed", "--faults", "--clients", "--chaos", "--crash", "--plant");
          case "fuzz" -> Set.of("--budget", "--seed", "--threads");
          case "determinism" -> Set.of("--scenario", "--seed", "--count");
          case "crash-points" -> Set.of("--scenario", "--seed", "--step", "--plant");
          case "shrink" -> Set.of("--scenario", "--seed", "--runs", "--plant");
          case "campaign" -> Set.of("--seeds", "--seed", "--threads", "--state");
          case "planted" -> Set.of("--plant", "--seeds", "--threads");
          default -> throw new IllegalArgumentException("unknown command '" + verb + "'");
        };
    for (int i = 1; i < arguments.size(); i += 2) {
      if (!known.contains(arguments.get(i))) {
        throw new IllegalArgumentException(verb + " has no option " + arguments.get(i));
      }
      if (i + 1 == arguments.size()) {
        throw new IllegalArgumentException(arguments.get(i) + " needs a value");
      }
      options.put(arguments.get(i), arguments.get(i + 1));
    }
    if (options.containsKey("--plant") && !verb.equals("planted")) {
      return executeWithBug(verb, options, out);
    }
    return execute(verb);
  }

  private static int executeWithBug(String verb, Map<String, String> options, PrintStream out) {
    AtomicInteger exitCode = new AtomicInteger();
    InjectedBug.valueOf(options.get("--plant"))
        .run(() -> {
          SimCommand command = new SimCommand(out);
          command.options.putAll(options);
          exitCode.set(command.execute(verb));
        });
    return exitCode.get();
  }

  private int execute(String verb) {
    return switch (verb) {
      case "run" -> text("--scenario", "").equals("model") ? model() : runSeeds();
      case "replay" -> replay();
      case "fuzz" -> fuzz();
      case "determinism" -> determinism();
      case "crash-points" -> crashPoints();
      case "shrink" -> shrink();
      case "planted" -> planted();
      default -> campaign();
    };
  }

  // ---- arguments

  private String text(String name, String otherwise) {
    return options.getOrDefault(name, otherwise);
  }

  private long number(String name, long otherwise) {
    String value = options.get(name);
    if (value == null) {
      return otherwise;
    }
    try {
      long number = Long.parseLong(value);
      if (number >= 0) {
        return number;
      }
    } catch (NumberFormatException notOne) {
      // Reported below.
    }
    throw new IllegalArgumentException(name + " needs a non-negative number, not '" + value + "'");
  }

  private int threads() {
    return (int) Math.max(1, number("--threads", Runtime.getRuntime().availableProcessors()));
  }

  private NamedScenario scenario() {
    return NamedScenario.of(text("--scenario", ""));
  }

  private List<NamedScenario> scenarios() {
    return options.containsKey("--scenario")
        ? List.of(scenario())
        : List.of(NamedScenario.values());
  }

  private RunConfig config(NamedScenario scenario) {
    RunConfig whole = RunConfig.ofAll(scenario);
    try {
      return new RunConfig(
          FaultPlan.parse(text("--faults", "all")),
          (int) number("--clients", whole.clients()),
          (int) number("--chaos", whole.chaosMillis()),
          crashPoint(),
          text("--plant", ""));
    } catch (NumberFormatException malformed) {
      throw new IllegalArgumentException(
          "--faults needs numbers, as in 3,17, or none or all", malformed);
    }
  }

  private CrashPoint crashPoint() {
    String text = options.get("--crash");
    if (text == null) {
      return CrashPoint.NONE;
    }
    String[] parts = text.split(",", -1);
    if (parts.length != 3) {
      throw new IllegalArgumentException("--crash needs REQUEST,one|all,AGAIN, not '" + text + "'");
    }
    return new CrashPoint(
        Long.parseLong(parts[0]), parts[1].equals("all"), Long.parseLong(parts[2]));
  }

  // ---- verbs

  private void header(String scenario, String what) {
    out.printf("sim %s, %s, JDK %s%n", scenario, what, Runtime.version());
  }

  private int runSeeds() {
    NamedScenario scenario = scenario();
    RunConfig config = config(scenario);
    long seed = number("--seed", 1);
    long count = number("--count", 20);
    long budgetSeconds = number("--budget", Long.MAX_VALUE / 1_000_000_000L);
    header(scenario.title(), "seeds %d..%d".formatted(seed, seed + count - 1));
    long began = System.nanoTime();
    List<Long> failed = new ArrayList<>();
    int worst = PASSED;
    long runs = 0;
    while (runs < count && (System.nanoTime() - began) / 1_000_000_000L < budgetSeconds) {
      Run run = scenario.run(seed + runs, config);
      out.println(run.line());
      if (!run.passed()) {
        failed.add(seed + runs);
        worst = worst == INVARIANT_VIOLATED ? worst : run.code();
      }
      runs++;
    }
    long seconds = (System.nanoTime() - began) / 1_000_000_000L;
    out.printf("%d runs in %d s, %d failed%n", runs, seconds, failed.size());
    for (long number : failed) {
      out.printf(
          "replay: polarj sim replay --scenario %s --seed %d%s%n",
          scenario.title(), number, config.arguments(scenario));
    }
    return worst;
  }

  private int replay() {
    NamedScenario scenario = scenario();
    RunConfig config = config(scenario);
    long seed = number("--seed", 1);
    header(scenario.title(), "seed " + seed + ", twice");
    Run first = scenario.run(seed, config);
    Run second = scenario.run(seed, config);
    if (!first.passed()) {
      first.trace().faults().forEach(out::println);
    }
    out.println(first.line());
    if (!same(first, second)) {
      out.println("the second run differs: " + second.line());
      return NOT_DETERMINISTIC;
    }
    return first.code();
  }

  private static boolean same(Run first, Run second) {
    return first.traceHash() == second.traceHash() && first.line().equals(second.line());
  }

  private int fuzz() {
    long first = number("--seed", Math.floorMod(System.nanoTime() * 0x9E3779B97F4A7C15L, 1L << 40));
    return new Fuzz(out, first, number("--budget", 60)).fuzz(threads());
  }

  private int determinism() {
    long seed = number("--seed", 1);
    long count = number("--count", 20);
    long different = 0;
    for (NamedScenario scenario : scenarios()) {
      header(scenario.title(), "seeds %d..%d, each twice".formatted(seed, seed + count - 1));
      for (long at = seed; at < seed + count; at++) {
        Run first = scenario.run(at);
        Run second = scenario.run(at);
        if (!same(first, second)) {
          different++;
          out.printf("seed %d: %s%n     and then: %s%n", at, first.line(), second.line());
        }
      }
    }
    out.printf("%d seeds ran differently the second time%n", different);
    return different == 0 ? PASSED : NOT_DETERMINISTIC;
  }

  private int crashPoints() {
    long seed = number("--seed", 1);
    long step = Math.max(1, number("--step", 1));
    int failures = 0;
    for (NamedScenario scenario : scenarios()) {
      CrashSweep sweep = new CrashSweep(scenario, seed);
      header(scenario.title(), "seed " + seed + ", a power failure after every disk request");
      long requests = sweep.sweep(config(scenario), step);
      sweep.failures().forEach(out::println);
      out.printf(
          "%d requests, %d crash points, %d failed%n",
          requests, sweep.points(), sweep.failures().size() / 2);
      failures += sweep.failures().size();
    }
    return failures == 0 ? PASSED : INVARIANT_VIOLATED;
  }

  private int shrink() {
    NamedScenario scenario = scenario();
    if (!scenario.shrinks()) {
      throw new IllegalArgumentException("faults of " + scenario.title() + " cannot be omitted");
    }
    long seed = number("--seed", 1);
    Shrinker shrinker = new Shrinker(scenario, seed, (int) number("--runs", 300));
    header(scenario.title(), "seed " + seed + ", minimizing");
    RunConfig least = shrinker.shrink(config(scenario));
    if (least == null) {
      out.println("the seed passes: " + shrinker.failing().line());
      return PASSED;
    }
    shrinker.failing().trace().faults().forEach(out::println);
    out.println(shrinker.failing().line());
    out.printf(
        "%d faults, %d clients, %d ms of chaos are enough (%d runs)%n",
        shrinker.failing().trace().faults().size(),
        least.clients(),
        least.chaosMillis(),
        shrinker.runs());
    out.printf(
        "replay: polarj sim replay --scenario %s --seed %d%s%n",
        scenario.title(), seed, least.arguments(scenario));
    return shrinker.failing().code();
  }

  private int campaign() {
    if (!options.containsKey("--seeds")) {
      throw new IllegalArgumentException("campaign needs --seeds N");
    }
    long seeds = number("--seeds", 0);
    long first = number("--seed", 1);
    Path state = Path.of(text("--state", "sim-campaign-%d-from-%d.txt".formatted(seeds, first)));
    return new Campaign(out, state, first, seeds).run(threads());
  }

  private int planted() {
    String wanted = text("--plant", "");
    List<InjectedBugCase> rows =
        InjectedBugCase.all().stream().filter(row -> row.name().startsWith(wanted)).toList();
    if (rows.isEmpty()) {
      throw new IllegalArgumentException(
          "no injected bug '" + wanted + "' is detected by simulation");
    }
    int missed = new InjectedBugSearch(out, rows, number("--seeds", 200)).search(threads());
    out.printf("%d of %d injected bugs were detected%n", rows.size() - missed, rows.size());
    return missed == 0 ? PASSED : INVARIANT_VIOLATED;
  }

  private int model() {
    header("model", "every history of at most four terms");
    boolean published = true;
    boolean built = true;
    for (ModelCheck.Bounds bounds :
        List.of(ModelCheck.Bounds.THREE_TERMS, ModelCheck.Bounds.FOUR_TERMS)) {
      ModelCheck.Result paper = ModelCheck.published(bounds);
      out.println("ParallelRaft as published: " + paper);
      ModelCheck.Result ours = ModelCheck.corrected(bounds);
      out.println("ParallelRaft as built: " + ours);
      published &= paper.violation() != null;
      built &= ours.violation() == null && ours.complete();
    }
    return published && built ? PASSED : INVARIANT_VIOLATED;
  }
}
