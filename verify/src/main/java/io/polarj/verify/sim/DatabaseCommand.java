package io.polarj.verify.sim;

import io.polarj.testbed.campaign.Fault;
import io.polarj.verify.sim.cluster.Layout;
import io.polarj.verify.sim.cluster.Mutant;
import io.polarj.verify.sim.cluster.Plan;
import io.polarj.verify.sim.cluster.Simulation;
import io.polarj.verify.sim.coverage.BranchCoverage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** {@code polarj sim database}. Its exit codes are those of {@code polarj sim}. */
@Command(
    name = "database",
    mixinStandardHelpOptions = true,
    description = "Simulate a whole cluster with SQL clients and faults, under one seed.",
    subcommands = {DatabaseCommand.Run.class, DatabaseCommand.Replay.class})
@NullMarked
public final class DatabaseCommand {
  private static final int FAILED = 1;
  private static final int NOT_DETERMINISTIC = 3;

  /** The names of the faults that a simulated cluster offers. */
  static final class FaultNames implements Iterable<String>, ITypeConverter<Fault> {
    @Override
    public Iterator<String> iterator() {
      return Plan.FAULTS.stream().map(Fault::toString).iterator();
    }

    /** Also accepts the spelling of an enum constant. */
    @Override
    public Fault convert(String text) {
      String name = text.toLowerCase(Locale.ROOT).replace('_', '-');
      return Plan.FAULTS.stream()
          .filter(fault -> fault.isNamed(name))
          .findAny()
          .orElseThrow(() ->
              new TypeConversionException(
                  "'" + text + "' is not a fault; choose from " + Plan.FAULTS));
    }
  }

  /** The options that decide a run. */
  static final class PlanOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(names = "--seed", paramLabel = "N", description = "The seed, or the first one.")
    private long seed = 1;

    @Option(names = "--rounds", paramLabel = "N", description = "Rounds of faults for each seed.")
    private int rounds = 25;

    @Option(
        names = "--faults",
        split = ",",
        paramLabel = "FAULT",
        converter = FaultNames.class,
        completionCandidates = FaultNames.class,
        showDefaultValue = Visibility.NEVER,
        description = "Only these faults, from: ${COMPLETION-CANDIDATES}. Default: all.")
    private List<Fault> faults = new ArrayList<>();

    @Option(
        names = "--layout",
        paramLabel = "NAME",
        description = "The databases to run, from: ${COMPLETION-CANDIDATES}.")
    private Layout layout = Layout.SINGLE;

    @Option(
        names = "--mutant",
        paramLabel = "NAME",
        description = "A bug to inject, from: ${COMPLETION-CANDIDATES}.")
    private Mutant mutant = Mutant.NONE;

    void validate() {
      requirePositive("--rounds", rounds);
      if (faults.isEmpty() && command.commandLine().getParseResult().hasMatchedOption("--faults")) {
        throw new ParameterException(command.commandLine(), "--faults must name a fault");
      }
    }

    void requirePositive(String option, int value) {
      if (value < 1) {
        throw new ParameterException(command.commandLine(), option + " must be at least 1");
      }
    }

    Plan plan(int offset) {
      return new Plan(seed + offset, rounds, faults, layout, mutant);
    }
  }

  @Command(
      name = "run",
      mixinStandardHelpOptions = true,
      showDefaultValues = true,
      description = "Run seeds, each in a JVM of its own, and print a verdict for each.")
  static final class Run implements Callable<Integer> {
    @Mixin private PlanOptions options = new PlanOptions();

    @Option(names = "--seeds", paramLabel = "N", description = "Number of consecutive seeds.")
    private int seeds = 1;

    @Option(names = "--threads", paramLabel = "N", description = "Number of concurrent seeds.")
    private int threads = 1;

    @Option(names = "--twice", description = "Run each seed twice, and compare the verdicts.")
    private boolean twice;

    @Option(
        names = "--coverage",
        paramLabel = "DIR",
        description =
            "Record the branches that each seed takes in this directory, and report those that no"
                + " run recorded there has reached. The runs stay the same.")
    private @Nullable Path coverageDirectory;

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
      options.validate();
      options.requirePositive("--seeds", seeds);
      options.requirePositive("--threads", threads);
      BranchCoverage coverage =
          coverageDirectory == null ? null : BranchCoverage.in(coverageDirectory);
      try (SeedJvms jvms = new SeedJvms(coverage)) {
        int status = runAll(jvms);
        if (coverage != null) {
          coverage.report().forEach(System.out::println);
        }
        return status;
      }
    }

    private int runAll(SeedJvms jvms) throws InterruptedException, ExecutionException {
      long start = System.nanoTime();
      int status = 0;
      long failovers = 0;
      try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
        List<Future<List<Verdict>>> results = new ArrayList<>();
        for (int i = 0; i < seeds; i++) {
          Plan plan = options.plan(i);
          results.add(pool.submit(() -> run(jvms, plan)));
        }
        for (int i = 0; i < seeds; i++) {
          List<Verdict> verdicts = results.get(i).get();
          status = Math.max(status, report(options.plan(i), verdicts));
          failovers += verdicts.getFirst().figure("failovers");
        }
      }
      double minutes = (System.nanoTime() - start) / 60e9;
      System.out.printf(
          "seeds: %d%s, failovers: %d, failovers per minute: %.1f%n",
          seeds, twice ? " (each run twice)" : "", failovers, failovers / minutes);
      return status;
    }

    /** Returns the distinct verdicts. */
    private List<Verdict> run(SeedJvms jvms, Plan plan) throws IOException, InterruptedException {
      Verdict first = jvms.run(Simulation.class, plan, false, _ -> {});
      Verdict second = twice ? jvms.run(Simulation.class, plan, false, _ -> {}) : first;
      return first.equals(second) ? List.of(first) : List.of(first, second);
    }

    private static int report(Plan plan, List<Verdict> verdicts) {
      verdicts.forEach(verdict -> System.out.println("seed " + plan.seed() + ": " + verdict));
      if (verdicts.size() > 1) {
        System.out.println("  not deterministic; compare the traces of two replays");
      } else if (verdicts.getFirst().passed()) {
        return 0;
      }
      System.out.println("  polarj sim database replay " + plan.options());
      return verdicts.size() > 1 ? NOT_DETERMINISTIC : FAILED;
    }
  }

  @Command(
      name = "replay",
      mixinStandardHelpOptions = true,
      showDefaultValues = true,
      description = "Run one seed, and print the logs of all its processes in virtual time.")
  static final class Replay implements Callable<Integer> {
    @Mixin private PlanOptions options = new PlanOptions();

    @Option(names = "--debug", description = "Also print debug lines. The run stays the same.")
    private boolean debug;

    @Override
    public Integer call() throws IOException, InterruptedException {
      options.validate();
      try (SeedJvms jvms = new SeedJvms()) {
        Verdict verdict = jvms.run(Simulation.class, options.plan(0), debug, System.out::println);
        return verdict.passed() ? 0 : FAILED;
      }
    }
  }
}
