package io.polarj.verify.growth;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.sql.SQLException;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** A way in which a cluster can be large. */
@NullMarked
enum Dimension {
  POOL(256, "MiB of buffer pool"),
  DATA(20, "MiB of data"),
  TABLES(500, "tables"),
  PARTITIONS(100, "partitions"),
  ACCOUNTS(300, "accounts"),
  CONNECTIONS(200, "idle connections"),
  INSTANCES(1, "running instances"),
  SNAPSHOTS(10, "snapshots"),
  BACKUPS(3, "backups");

  /** The size at which the costs are measured first. */
  final int small;

  final String unit;

  Dimension(int small, String unit) {
    this.small = small;
    this.unit = unit;
  }

  void grow(Specimen specimen, int from, int to) throws IOException, SQLException {
    switch (this) {
      case POOL ->
          specimen.sql(
              "SET PERSIST innodb_buffer_pool_size = " + ((long) to << 20),
              "SET PERSIST polarj_replica_buffer_pool_size = " + ((long) to << 20));
      case PARTITIONS ->
          specimen.sql(
              IntStream.range(from + 1, to + 1)
                  .mapToObj(n -> "PARTITION p%d VALUES LESS THAN (%d)".formatted(n, n + 1))
                  .collect(joining(", ", "ALTER TABLE app.ranged ADD PARTITION (", ")")));
      default -> {
        for (int n = from; n < to; n++) {
          addOne(specimen, n);
        }
      }
    }
  }

  private void addOne(Specimen specimen, int n) throws IOException, SQLException {
    switch (this) {
      case DATA ->
          specimen.sql(
              "CREATE TABLE IF NOT EXISTS bulk.data (id INT PRIMARY KEY, pad VARCHAR(1000))",
              "INSERT INTO bulk.data SELECT n, REPEAT('x', 1000) FROM "
                  + Specimen.numbers(1000L * n, 1000L * (n + 1)));
      case TABLES ->
          specimen.sql(
              "CREATE TABLE bulk.t" + n + " (id INT PRIMARY KEY, k INT, KEY (k))",
              "INSERT INTO bulk.t" + n + " VALUES (1, 1)",
              "ANALYZE TABLE bulk.t" + n);
      case ACCOUNTS -> specimen.sql("CREATE USER u" + n, "GRANT SELECT ON app.* TO u" + n);
      case CONNECTIONS -> specimen.openIdleConnection();
      case INSTANCES -> specimen.command("instance create i" + n + " --set buffer.pool.size=8M");
      case SNAPSHOTS, BACKUPS -> {
        specimen.sql("UPDATE app.item SET v = v + 1");
        specimen.command(this == BACKUPS ? "backup create" : "ctl snapshot create db");
      }
      case POOL, PARTITIONS -> throw new IllegalStateException(this + " grows in one step");
    }
  }
}
