package io.polarj.verify.sim.coverage;

import io.polarj.engine.trx.Transactions;
import io.polarj.proxy.LinkSockets;
import io.polarj.replication.ReplicationSettings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.analysis.IBundleCoverage;
import org.jacoco.core.analysis.IClassCoverage;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.analysis.ICoverageNode;
import org.jacoco.core.analysis.IMethodCoverage;
import org.jacoco.core.instr.Instrumenter;
import org.jacoco.core.tools.ExecFileLoader;
import org.jspecify.annotations.NullMarked;

/**
 * A directory with a record of each run's {@link Probes}, and the report of the branches that none
 * has reached. A record counts only for the classes that have not changed since. Thread-safe.
 */
@NullMarked
public final class BranchCoverage {
  public static final String UNREACHED = "unreached.txt";

  /** The measured packages with their subpackages, and a class from the module of each. */
  private static final Map<String, Class<?>> PACKAGES =
      Map.of(
          "io/polarj/engine/lock", Transactions.class,
          "io/polarj/engine/recovery", Transactions.class,
          "io/polarj/engine/trx", Transactions.class,
          "io/polarj/proxy/routing", LinkSockets.class,
          "io/polarj/replication", ReplicationSettings.class);

  private final Path directory;

  private BranchCoverage(Path directory) {
    this.directory = directory;
  }

  /** Creates the directory if it is missing. */
  public static BranchCoverage in(Path directory) {
    try {
      return new BranchCoverage(Files.createDirectories(directory).toAbsolutePath());
    } catch (IOException e) {
      throw new StartException("--coverage must name a writable directory: " + e, e);
    }
  }

  /** Writes the measured classes with probes, and returns their root for the class path. */
  public static Path instrumentInto(Path root) throws IOException {
    Instrumenter instrumenter = new Instrumenter(Probes::emitCall);
    for (Map.Entry<String, byte[]> type : classFiles().entrySet()) {
      Path file = root.resolve(type.getKey());
      Files.createDirectories(file.getParent());
      Files.write(file, instrumenter.instrument(type.getValue(), type.getKey()));
    }
    return root;
  }

  /** Creates the file for one run. */
  public Path newRecord(long seed) throws IOException {
    return Files.createTempFile(directory, "seed-" + seed + "-", ".exec");
  }

  /** Merges all records, writes {@link #UNREACHED}, and returns the lines of a summary. */
  public List<String> report() throws IOException {
    ExecFileLoader merged = new ExecFileLoader();
    int runs = 0;
    try (DirectoryStream<Path> records = Files.newDirectoryStream(directory, "*.exec")) {
      for (Path record : records) {
        merged.load(record.toFile());
        runs += Files.size(record) > 0 ? 1 : 0; // A JVM that was stopped has written nothing.
      }
    }
    CoverageBuilder builder = new CoverageBuilder();
    Analyzer analyzer = new Analyzer(merged.getExecutionDataStore(), builder);
    for (Map.Entry<String, byte[]> type : classFiles().entrySet()) {
      analyzer.analyzeClass(type.getValue(), type.getKey());
    }
    Path unreached = directory.resolve(UNREACHED);
    Files.write(unreached, byName(builder.getClasses()).flatMap(BranchCoverage::gaps).toList());

    IBundleCoverage all = builder.getBundle("all");
    List<String> lines = new ArrayList<>(List.of("branches reached in " + runs + " runs:"));
    byName(all.getPackages()).map(BranchCoverage::share).forEach(lines::add);
    lines.add(share(all));
    lines.add("the others are listed in " + unreached);
    return lines;
  }

  private static String share(ICoverageNode node) {
    ICounter branches = node.getBranchCounter();
    return String.format(
        Locale.ROOT,
        "  %-22s %5d of %5d  %5.1f%%",
        nameOf(node),
        branches.getCoveredCount(),
        branches.getTotalCount(),
        100 * branches.getCoveredRatio());
  }

  /** A line for each method that has an unreached branch, or has never run. */
  private static Stream<String> gaps(IClassCoverage type) {
    return type.getMethods().stream()
        .filter(method -> !hasRun(method) || method.getBranchCounter().getMissedCount() > 0)
        .sorted(Comparator.comparingInt(IMethodCoverage::getFirstLine))
        .map(method -> nameOf(type) + "#" + method.getName() + ": " + gapsOf(method));
  }

  private static String gapsOf(IMethodCoverage method) {
    ICounter branches = method.getBranchCounter();
    String missed =
        "%d of %d branches, ".formatted(branches.getMissedCount(), branches.getTotalCount());
    if (!hasRun(method)) {
      return missed + "never runs";
    }
    return IntStream.rangeClosed(method.getFirstLine(), method.getLastLine())
        .filter(line -> method.getLine(line).getBranchCounter().getMissedCount() > 0)
        .mapToObj(String::valueOf)
        .collect(Collectors.joining(" ", missed + "lines ", ""));
  }

  private static boolean hasRun(IMethodCoverage method) {
    return method.getMethodCounter().getCoveredCount() > 0;
  }

  private static <N extends ICoverageNode> Stream<N> byName(Collection<N> nodes) {
    return nodes.stream().sorted(Comparator.comparing(ICoverageNode::getName));
  }

  private static String nameOf(ICoverageNode node) {
    return node.getName().replace("io/polarj/", "").replace('/', '.');
  }

  /** The measured classes, by their paths on the class path. */
  private static Map<String, byte[]> classFiles() throws IOException {
    Map<String, byte[]> classes = new TreeMap<>();
    for (Map.Entry<String, Class<?>> each : PACKAGES.entrySet()) {
      String location =
          each.getValue().getProtectionDomain().getCodeSource().getLocation().toString();
      Path module = Path.of(URI.create(location));
      try (FileSystem jar = Files.isDirectory(module) ? null : FileSystems.newFileSystem(module)) {
        Path root = jar == null ? module : jar.getPath("/");
        try (Stream<Path> files = Files.walk(root.resolve(each.getKey()))) {
          for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
            classes.put(root.relativize(file).toString(), Files.readAllBytes(file));
          }
        }
      }
    }
    return classes;
  }
}
