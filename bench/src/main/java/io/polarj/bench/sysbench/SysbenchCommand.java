package io.polarj.bench.sysbench;

import io.polarj.bench.jdbc.ClientOptions;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.RunOptions;
import io.polarj.bench.jdbc.RunPlan;
import io.polarj.bench.jdbc.SqlErrors;
import io.polarj.testbed.support.Arguments;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code polarj bench sysbench}: the OLTP tests of sysbench 1.0 over JDBC. */
@Command(
    name = "sysbench",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "sysbench's OLTP tests over JDBC: the tables, statements and counts of sysbench 1.0.",
      "Tests: oltp_point_select oltp_read_only oltp_read_write oltp_write_only",
      "oltp_update_index oltp_update_non_index oltp_insert oltp_delete random_insert"
    })
public final class SysbenchCommand implements Callable<Integer> {
  private enum Action {
    PREPARE,
    RUN,
    CLEANUP
  }

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Parameters(
      index = "0",
      paramLabel = "TEST",
      description = "The test, for example oltp_read_write.")
  private String test;

  @Parameters(index = "1", paramLabel = "COMMAND", description = "prepare, run or cleanup.")
  private String action;

  @Option(
      names = "--url",
      defaultValue = "jdbc:mariadb://127.0.0.1:3406/sbtest",
      paramLabel = "URL",
      description = "JDBC URL of the server and database (default: ${DEFAULT-VALUE}).")
  private String url;

  @Mixin private SysbenchOptions sysbench;
  @Mixin private RunOptions run;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() throws InterruptedException {
    Arguments arguments = new Arguments(spec.commandLine());
    Action wanted = arguments.choice(Action.class, action, "COMMAND");
    SysbenchWorkload workload =
        sysbench.workload(arguments.choice(OltpTest.class, test, "TEST"), arguments);
    Endpoint endpoint = client.endpoint(url, arguments);
    RunPlan plan = run.plan(client.seed(), arguments);
    try {
      switch (wanted) {
        case PREPARE ->
            workload.dataset().load(endpoint, run.loaderThreads(), plan.seed(), System.out);
        case RUN -> workload.run(endpoint, plan, System.out).print(System.out);
        case CLEANUP -> workload.dataset().drop(endpoint, System.out);
      }
      return 0;
    } catch (SQLException e) {
      spec.commandLine().getErr().println("sysbench: " + SqlErrors.describe(e));
      return 1;
    }
  }
}
