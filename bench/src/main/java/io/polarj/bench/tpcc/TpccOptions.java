package io.polarj.bench.tpcc;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.Workload;
import io.polarj.testbed.support.Arguments;
import java.sql.SQLException;
import picocli.CommandLine.Option;

/** The command-line options that define the TPC-C workload. */
public final class TpccOptions {
  private static final int MAX_WAREHOUSES = 100_000;

  @Option(
      names = "--warehouses",
      paramLabel = "N",
      description = "TPC-C warehouses to load (default: 1) or to use (default: all).")
  private Integer warehouses;

  @Option(names = "--foreign-keys", description = "Create the TPC-C tables with foreign keys.")
  private boolean foreignKeys;

  @Option(
      names = "--isolation",
      paramLabel = "LEVEL",
      defaultValue = "repeatable-read",
      description =
          "TPC-C isolation level: read-uncommitted, read-committed, repeatable-read (default) or"
              + " serializable.")
  private String isolation;

  @Option(
      names = "--think-time",
      description = "Apply TPC-C's keying and think times. Use ten threads per warehouse.")
  private boolean thinkTime;

  /** The workload on data that is loaded with these options. */
  public Workload workload(Arguments arguments) {
    int count =
        warehouses == null ? 1 : arguments.between(1, MAX_WAREHOUSES, warehouses, "--warehouses");
    return on(new TpccDataset(Scale.standard(count), foreignKeys), arguments);
  }

  /** The workload on the data that the database already contains. */
  TpccWorkload onLoadedData(Endpoint endpoint, Arguments arguments) throws SQLException {
    TpccDataset loaded = TpccDataset.loadedIn(endpoint);
    int available = loaded.scale().warehouses();
    int count = warehouses == null ? available : warehouses;
    arguments.check(
        count <= available, "--warehouses: the database has only " + available + " warehouse(s)");
    arguments.check(
        loaded.foreignKeys() || !foreignKeys,
        "--foreign-keys: the tables have none. Run 'cleanup' and 'prepare --foreign-keys' first.");
    return on(new TpccDataset(Scale.standard(count), loaded.foreignKeys()), arguments);
  }

  private TpccWorkload on(TpccDataset dataset, Arguments arguments) {
    return new TpccWorkload(
        dataset, arguments.choice(Isolation.class, isolation, "--isolation"), thinkTime);
  }
}
