package io.polarj.verify.mutants;

import io.polarj.platform.sim.mutation.GeneratedMutant;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The program behind {@code .ci/mutants}. It runs in the repository's root. */
@NullMarked
@Command(
    name = ".ci/mutants",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description = "Measure the share of generated mutants that the tests detect.")
final class MutationScore implements Callable<Integer> {
  static final Path EQUIVALENT = Path.of(".ci/equivalent-mutants");

  /** These tests need root or other programs, or are not part of every CI run. */
  private static final List<String> SKIPPED_TAGS =
      List.of("exclusive", "system", "nightly", "upgrade", "timed");

  @Option(names = "--seed", description = "Selects the sample.")
  long seed = 1;

  @Option(names = "--size", description = "The number of mutants.")
  int size = 150;

  @Option(names = "--modules", split = ",", description = "The modules whose tests run, in order.")
  List<String> modules =
      List.of("proxy", "engine", "replication", "backup", "binlog", "sql", "server");

  @Option(names = "--tests", description = "Run only the test classes that contain this pattern.")
  String tests = "";

  @Option(names = "--workers", description = "The number of test JVMs at a time.")
  int workers = 2;

  @Option(names = "--report", description = "Report the findings so far, and run no test.")
  boolean reportOnly;

  private final Path root = Path.of("").toAbsolutePath();

  /**
   * @param key the class's name and checksum, so that a changed class runs again
   */
  private record TestClass(String key, List<String> methods, int tier) {}

  static void main(String[] arguments) {
    System.exit(new CommandLine(new MutationScore()).execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    if (size < 1 || size > Switches.MAX_MUTANTS || workers < 1) {
      System.err.println(
          "--size must be 1 to " + Switches.MAX_MUTANTS + ", and --workers positive");
      return 2;
    }
    Sample sample = Sample.draw(root, seed, size);
    Path directory = install(sample);
    Journal journal = new Journal(directory.resolve("journal"), sample.mutants().size());
    System.out.println("the journal and the tests' output are in " + directory);
    for (String module : reportOnly ? List.<String>of() : modules) {
      search(root.resolve(module), directory, journal);
    }
    return report(sample, journal);
  }

  /** Writes the mutated classes. Another sample, or other code, gets another directory. */
  private Path install(Sample sample) throws IOException {
    Map<String, byte[]> classes = new TreeMap<>(sample.classes());
    CRC32 checksum = new CRC32();
    sample
        .mutants()
        .forEach(m -> checksum.update(sample.describe(m).getBytes(StandardCharsets.UTF_8)));
    Path directory = root.resolve("target/mutants/%d-%08x".formatted(seed, checksum.getValue()));
    for (var type : classes.entrySet()) {
      Path file = directory.resolve("classes/" + type.getKey().replace('.', '/') + ".class");
      Files.createDirectories(file.getParent());
      Files.write(file, type.getValue());
    }
    return directory;
  }

  private void search(Path module, Path directory, Journal journal) throws Exception {
    Path classes = directory.resolve("classes");
    Path log = directory.resolve(module.getFileName() + ".log");
    Queue<TestClass> queue;
    try (WorkerProcess worker = new WorkerProcess(module, classes, log)) {
      queue = new ConcurrentLinkedQueue<>(testClasses(module, worker.list()));
    }
    queue.removeIf(test -> journal.isFinished(test.key));
    Callable<Boolean> lane =
        () -> {
          try (WorkerProcess worker = new WorkerProcess(module, classes, log)) {
            for (TestClass test = queue.poll(); test != null; test = queue.poll()) {
              Duration limit = Duration.ofSeconds(30L << (2 * test.tier));
              new MutantSearch(worker, journal).search(test.methods, limit);
              journal.finished(test.key);
              System.out.printf("%d survive after %s%n", journal.survivors().size(), test.key);
            }
          }
          return true;
        };
    try (ExecutorService lanes = Executors.newFixedThreadPool(workers)) {
      for (Future<Boolean> result : lanes.invokeAll(Collections.nCopies(workers, lane))) {
        result.get();
      }
    }
  }

  /** Returns the fast and the nearest classes first, because a failure repeats its test. */
  private List<TestClass> testClasses(Path module, List<String> listing) throws IOException {
    Map<String, TestClass> classes = new LinkedHashMap<>();
    for (String line : listing.stream().sorted().toList()) {
      String method = line.substring(0, line.indexOf(' '));
      String name = method.substring(0, method.indexOf('#'));
      List<String> tags = List.of(line.substring(method.length() + 1).split(",", -1));
      if (Collections.disjoint(tags, SKIPPED_TAGS) && name.matches(".*(" + tests + ").*")) {
        int tier = tags.contains("heavy") ? 2 : tags.contains("slow") ? 1 : 0;
        CRC32 checksum = new CRC32();
        checksum.update(
            Files.readAllBytes(
                module.resolve("target/test-classes/" + name.replace('.', '/') + ".class")));
        String key = "%s/%d/%08x".formatted(name, tier, checksum.getValue());
        classes
            .computeIfAbsent(key, _ -> new TestClass(key, new ArrayList<>(), tier))
            .methods
            .add(method);
      }
    }
    return classes.values().stream()
        .sorted(
            Comparator.comparingInt(TestClass::tier)
                .thenComparing(test -> !Sample.covers(test.key)))
        .toList();
  }

  /** Returns 1 if a survivor is not known to be equivalent. */
  private int report(Sample sample, Journal journal) throws IOException {
    Set<String> explained = Set.copyOf(Files.readAllLines(root.resolve(EQUIVALENT)));
    int equivalent = 0;
    for (int number : journal.survivors().stream().sorted().toList()) {
      GeneratedMutant mutant = sample.mutants().get(number);
      String name = sample.describe(mutant);
      String state = journal.isReached(number) ? "survives" : "not reached";
      if (explained.contains(name)) {
        state = "equivalent";
        equivalent++;
      }
      System.out.printf("%3d %-11s line %3d of %s%n", number, state, mutant.line(), name);
    }
    journal.failing().forEach(method -> System.out.println("fails without mutants: " + method));
    int survivors = journal.survivors().size();
    int drawn = sample.mutants().size();
    System.out.printf(
        "the tests detect %d of %d mutants, drawn from %d; %d survivors are equivalent, %d are not%n",
        drawn - survivors, drawn, sample.population(), equivalent, survivors - equivalent);
    return survivors == equivalent ? 0 : 1;
  }
}
