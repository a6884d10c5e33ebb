package io.polarj.bench.tpcc;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.bench.jdbc.ClientOptions;
import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.RunOptions;
import io.polarj.bench.jdbc.RunPlan;
import io.polarj.bench.jdbc.SqlErrors;
import io.polarj.testbed.support.Arguments;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code polarj bench tpcc prepare|run|check|cleanup}. */
@Command(
    name = "tpcc",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Run TPC-C (unaudited) over JDBC against PolarJ or any MySQL server.",
      "  prepare  Create the database and its nine tables, and load them.",
      "  run      Run the five transactions and report tpmC and latencies.",
      "  check    Verify the consistency conditions. Exits with 1 if any fails.",
      "  cleanup  Drop the nine tables."
    })
public final class TpccCommand implements Callable<Integer> {
  private enum Action {
    PREPARE,
    RUN,
    CHECK,
    CLEANUP
  }

  private static final String STANDARD_OUTPUT = "-";

  @Spec private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "COMMAND", description = "prepare, run, check or cleanup.")
  private String command;

  @Option(
      names = "--url",
      defaultValue = "jdbc:mariadb://127.0.0.1:3406/tpcc",
      paramLabel = "URL",
      description = "JDBC URL of the server and database (default: ${DEFAULT-VALUE}).")
  private String url;

  @Option(
      names = "--replica-url",
      paramLabel = "URL",
      description = "JDBC URL of a replica for Order-Status and Stock-Level. May be repeated.")
  private List<String> replicaUrls = new ArrayList<>();

  @Option(
      names = "--json",
      paramLabel = "FILE",
      arity = "0..1",
      fallbackValue = STANDARD_OUTPUT,
      description =
          "Write the result of run or check as JSON. Without FILE, JSON goes to standard output"
              + " and text to standard error.")
  private String json;

  @Mixin private TpccOptions tpcc;
  @Mixin private RunOptions run;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() throws InterruptedException {
    Arguments arguments = new Arguments(spec.commandLine());
    Action action = arguments.choice(Action.class, command, "COMMAND");
    Endpoint endpoint = client.endpoint(url, arguments);
    RunPlan plan = run.plan(client.seed(), arguments);
    Dataset dataset = tpcc.workload(arguments).dataset();
    if (json != null && !json.equals(STANDARD_OUTPUT)) {
      arguments.checkWritable(Path.of(json), "--json");
    }
    try {
      switch (action) {
        case PREPARE -> dataset.load(endpoint, run.loaderThreads(), plan.seed(), text());
        case RUN -> run(endpoint, plan, arguments);
        case CHECK -> {
          return check(endpoint, arguments) ? 0 : 1;
        }
        case CLEANUP -> dataset.drop(endpoint, text());
      }
      return 0;
    } catch (SQLException e) {
      spec.commandLine().getErr().println("tpcc: " + SqlErrors.describe(e));
    } catch (IOException e) {
      spec.commandLine().getErr().println("tpcc: cannot write " + json + ": " + e.getMessage());
    }
    return 1;
  }

  private void run(Endpoint endpoint, RunPlan plan, Arguments arguments)
      throws SQLException, InterruptedException, IOException {
    TpccWorkload workload = tpcc.onLoadedData(endpoint, arguments);
    List<Endpoint> replicas =
        replicaUrls.stream().map(replica -> client.endpoint(replica, arguments)).toList();
    text().println("TPC-C with " + plan.threads() + " thread(s), " + workload.description());
    TpccReport report = workload.run(endpoint, replicas, plan, text());
    report.print(text());
    writeJson(report);
  }

  private boolean check(Endpoint endpoint, Arguments arguments) throws SQLException, IOException {
    Scale scale = tpcc.onLoadedData(endpoint, arguments).dataset().scale();
    List<ConsistencyCheck.Result> results = ConsistencyCheck.run(endpoint, scale);
    results.forEach(result -> text().println(result.line()));
    long holding = results.stream().filter(ConsistencyCheck.Result::holds).count();
    text().println(holding + " of " + results.size() + " consistency conditions hold.");
    writeJson(results);
    return holding == results.size();
  }

  private PrintStream text() {
    return STANDARD_OUTPUT.equals(json) ? System.err : System.out;
  }

  private void writeJson(Object result) throws IOException {
    if (json == null) {
      return;
    }
    String document =
        new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(result);
    if (json.equals(STANDARD_OUTPUT)) {
      System.out.println(document);
    } else {
      Files.writeString(Path.of(json), document + "\n");
    }
  }
}
