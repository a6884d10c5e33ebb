package io.polarj.verify.growth;

import io.polarj.testbed.site.Workspace;
import io.polarj.testbed.support.Arguments;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code polarj bench growth}: searches each dimension on a new, temporary cluster. */
@NullMarked
@Command(
    name = "growth",
    mixinStandardHelpOptions = true,
    description = {
      "Count what routine operations cost on a small and a large cluster.",
      "Exits with 1 if a cost grows with something that its operation does not declare."
    })
public final class GrowthCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Option(
      names = "--dimensions",
      split = ",",
      paramLabel = "NAME",
      description = "What to enlarge: ${COMPLETION-CANDIDATES} (default: all).")
  private List<Dimension> dimensions = List.of(Dimension.values());

  @Option(
      names = "--operations",
      split = ",",
      paramLabel = "NAME",
      description = "The operations to measure (default: all). An unknown name lists them.")
  private List<String> names = List.of();

  @Option(
      names = "--counts",
      split = ",",
      paramLabel = "NAME",
      description = "What to compare: ${COMPLETION-CANDIDATES} (default: all).")
  private List<Count> counts = List.of(Count.values());

  @Option(
      names = "--factor",
      paramLabel = "N",
      description = "The ratio of the large size to the small one, 10 to 20 (default: 10).")
  private int factor = 10;

  @Option(
      names = "--idle",
      paramLabel = "SECONDS",
      description = "How long the operation idle counts the background jobs (default: 65).")
  private int idleSeconds = 65;

  @Mixin private Workspace.OnLoopback workspace = new Workspace.OnLoopback();

  private final List<String> failures = new ArrayList<>();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Arguments arguments = new Arguments(spec.commandLine());
    arguments.between(10, 20, factor, "--factor");
    arguments.atLeast(1, idleSeconds, "--idle");
    List<Operation> all = Operation.all(Duration.ofSeconds(idleSeconds));
    List<String> known = all.stream().map(Operation::name).toList();
    for (String name : names) {
      arguments.check(
          known.contains(name),
          "--operations: '" + name + "' is not one of " + String.join(", ", known));
    }
    GrowthSearch search =
        new GrowthSearch(
            all.stream().filter(it -> names.isEmpty() || names.contains(it.name())).toList(),
            EnumSet.copyOf(counts));
    PrintWriter out = spec.commandLine().getOut();
    for (Dimension dimension : dimensions) {
      workspace.use(root -> search(search, dimension, root, out));
    }
    out.println(
        failures.isEmpty()
            ? "no undeclared growth"
            : "undeclared growth: " + String.join(", ", failures));
    out.flush();
    return failures.isEmpty() ? 0 : 1;
  }

  private void search(GrowthSearch search, Dimension dimension, Path root, PrintWriter out)
      throws IOException, SQLException {
    int large = factor * dimension.small;
    out.printf("%,d and %,d %s%n", dimension.small, large, dimension.unit).flush();
    Path data = Workspace.configure(root.resolve("data"), workspace.settings(settings(root)));
    try (Specimen specimen = new Specimen(data, workspace.port())) {
      for (GrowthSearch.Finding finding : search.run(specimen, dimension, dimension.small, large)) {
        out.printf(
            "  %-8s %-16s %s%n",
            finding.declared() ? "declared" : "FAILED", finding.operation(), finding.counts());
        if (!finding.declared()) {
          failures.add(finding.operation() + " with " + dimension);
        }
      }
    }
    out.flush();
  }

  /** A loop that spins would count as work, and a slow machine must not cause a failover. */
  static Map<String, String> settings(Path root) {
    return Map.of(
        "loop.idle", "block",
        "failover.timeout", "2m",
        "failover.read.wait", "2m",
        "tls.generate", "never",
        "max.connections", "10000",
        "disk.wal.size", "64M",
        "backup.archive", root.resolve("backups").toString());
  }
}
