package io.polarj.bench.vectors;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.SqlErrors;
import io.polarj.testbed.support.Arguments;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code polarj bench vectors}. */
@Command(
    name = "vectors",
    mixinStandardHelpOptions = true,
    description = {
      "Measure the recall and speed of a VECTOR index, with its build time and size.",
      "One client searches for the ten nearest rows by cosine distance. Each server gets a table"
          + " bench_vectors, which is dropped at the end."
    })
@NullMarked
@SuppressWarnings("NullAway.Init") // Picocli sets the fields.
public final class VectorsCommand implements Callable<Integer> {
  private static final double REPORTED_RECALL = 0.95;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Parameters(paramLabel = "FILE", description = "The rows and the queries, in the fvecs format.")
  private Path file;

  @Option(
      names = "--url",
      required = true,
      paramLabel = "URL",
      description = "PolarJ's JDBC URL, with a database, and with user and password unless root.")
  private String url;

  @Option(
      names = "--pgvector",
      paramLabel = "URL",
      description = "Also measure the PostgreSQL with pgvector at this JDBC URL.")
  private @Nullable String pgvector;

  @Option(
      names = "--hnswlib",
      paramLabel = "PYTHON",
      description = "Also measure hnswlib, with this Python interpreter.")
  private @Nullable String python;

  @Option(
      names = "--rows",
      split = ",",
      defaultValue = "10000,100000",
      paramLabel = "N",
      description = "The sizes of the table. Default: ${DEFAULT-VALUE}.")
  private List<Integer> sizes;

  @Option(
      names = "--queries",
      defaultValue = "1000",
      paramLabel = "N",
      description = "The number of different queries. Default: ${DEFAULT-VALUE}.")
  private int queries;

  @Option(
      names = "--warmup",
      defaultValue = "20",
      paramLabel = "SECONDS",
      description = "Searches before the first measured one. Default: ${DEFAULT-VALUE}.")
  private int warmUp;

  @Option(
      names = "--time",
      defaultValue = "20",
      paramLabel = "SECONDS",
      description = "The measured time at each effort. Default: ${DEFAULT-VALUE}.")
  private int seconds;

  @Override
  public Integer call() throws InterruptedException {
    try {
      run();
      return 0;
    } catch (SQLException e) {
      spec.commandLine().getErr().println("vectors: " + SqlErrors.describe(e));
    } catch (NoSuchFileException e) {
      spec.commandLine().getErr().println("vectors: there is no file " + e.getFile());
    } catch (IOException e) {
      spec.commandLine().getErr().println("vectors: " + e.getMessage());
    }
    return 1;
  }

  private void run() throws SQLException, IOException, InterruptedException {
    Arguments arguments = new Arguments(spec.commandLine());
    arguments.atLeast(1, queries, "--queries");
    arguments.atLeast(0, warmUp, "--warmup");
    arguments.atLeast(0, seconds, "--time");
    sizes.forEach(rows -> arguments.atLeast(VectorSet.TOP, rows, "--rows"));
    List<byte[]> all = VectorSet.read(file);
    for (int rows : sizes) {
      long needed = VectorSet.needed(rows, queries);
      arguments.check(
          all.size() >= needed,
          "--rows %d needs %d vectors, but the file has %d".formatted(rows, needed, all.size()));
    }
    Endpoint endpoint = new Endpoint(url, "root", "", true);
    endpoint.createDatabase();
    try (Connection polarj = endpoint.connect();
        Connection postgres = pgvector == null ? null : DriverManager.getConnection(pgvector)) {
      List<Contender> contenders = new ArrayList<>();
      contenders.add(new SqlContender(SqlDialect.POLARJ, polarj).prepared());
      if (postgres != null) {
        contenders.add(new SqlContender(SqlDialect.PGVECTOR, postgres).prepared());
      }
      if (python != null) {
        contenders.add(new Hnswlib(python));
      }
      for (int rows : sizes) {
        compare(contenders, VectorSet.of(all, rows, queries));
      }
    }
  }

  private void compare(List<Contender> contenders, VectorSet vectors)
      throws SQLException, IOException, InterruptedException {
    print("%,d rows of %d dimensions%n", vectors.rows().size(), vectors.dimensions());
    print("%-10s %8s %8s %12s%n", "", "effort", "recall", "queries/s");
    Map<String, Contender.Result> results = new LinkedHashMap<>();
    for (Contender contender : contenders) {
      Contender.Result result =
          contender.measure(vectors, Duration.ofSeconds(warmUp), Duration.ofSeconds(seconds));
      results.put(contender.name(), result);
      for (Contender.Point point : result.points()) {
        print(
            "%-10s %8d %8.3f %,12.0f%n",
            contender.name(), point.effort(), point.recall(), point.queriesPerSecond());
      }
    }
    print(
        "%n%-10s %22s %18s %9s %11s%n",
        "", "queries/s at " + REPORTED_RECALL, "inserts/s", "build, s", "index, MiB");
    Contender.Result own = results.values().iterator().next();
    results.forEach((name, result) ->
        print(
            "%-10s %22s %18s %9.1f %11.1f%n",
            name,
            withRatio(result.rateAt(REPORTED_RECALL), own.rateAt(REPORTED_RECALL)),
            withRatio(
                OptionalDouble.of(result.insertsPerSecond()),
                OptionalDouble.of(own.insertsPerSecond())),
            result.buildSeconds(),
            result.indexBytes() / (double) (1 << 20)));
    print("%n");
  }

  private static String withRatio(OptionalDouble rate, OptionalDouble own) {
    return rate.isEmpty()
        ? "not reached"
        : String.format(
            Locale.ROOT,
            "%,.0f (%.2fx)",
            rate.getAsDouble(),
            rate.getAsDouble() / own.orElse(Double.NaN));
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation's library is no dependency.
  private void print(String format, Object... values) {
    PrintWriter out = spec.commandLine().getOut();
    out.format(Locale.ROOT, format, values).flush();
  }
}
