package io.polarj.verify.growth;

import static io.polarj.verify.growth.Dimension.ACCOUNTS;
import static io.polarj.verify.growth.Dimension.BACKUPS;
import static io.polarj.verify.growth.Dimension.CONNECTIONS;
import static io.polarj.verify.growth.Dimension.DATA;
import static io.polarj.verify.growth.Dimension.INSTANCES;
import static io.polarj.verify.growth.Dimension.PARTITIONS;
import static io.polarj.verify.growth.Dimension.SNAPSHOTS;
import static io.polarj.verify.growth.Dimension.TABLES;

import io.polarj.testbed.support.Waits;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A routine operation, which leaves the cluster as large as it was.
 *
 * @param runs how often it is measured; the lowest counts have the least background work
 * @param mayGrowWith what its result or its purpose depends on
 * @param listsFiles whether it reads the metadata of every file, although none of its pages
 */
@NullMarked
record Operation(
    String name, int runs, Specimen.Step step, Set<Dimension> mayGrowWith, boolean listsFiles) {
  private static final int STATEMENT_RUNS = 5;
  private static final int COMMAND_RUNS = 2;

  Operation(String name, int runs, Specimen.Step step, Set<Dimension> mayGrowWith) {
    this(name, runs, step, mayGrowWith, false);
  }

  boolean declares(Dimension dimension, Count count) {
    boolean addsFiles = dimension == TABLES || dimension == PARTITIONS;
    return mayGrowWith.contains(dimension) || (listsFiles && addsFiles && count != Count.PAGES);
  }

  /** In the order in which they run. A restart ends the idle connections, so it is the last. */
  static List<Operation> all(Duration idleTime) {
    return List.of(
        quick("login", it -> it.primary().connect().close()),
        quick("proxied-login", it -> it.proxy().connect().close()),
        sql("point-read", "SELECT v FROM app.item WHERE id = 7"),
        quick(
            "new-query",
            it -> it.sql("SELECT v AS c%d FROM app.item WHERE k = 7".formatted(it.unique()))),
        sql("update", "UPDATE app.item SET v = v + 1 WHERE id = 7"),
        sql(
            "transaction",
            "BEGIN",
            "SELECT v FROM app.item WHERE k = 7 FOR UPDATE",
            "INSERT INTO app.item VALUES (-1, 0, 0)",
            "ROLLBACK"),
        sql("partition-read", "SELECT v FROM app.ranged WHERE id = 0"),
        sql("partition-write", "UPDATE app.ranged SET v = v + 1 WHERE id = 0"),
        quick(
            "purge",
            it -> {
              it.sql("INSERT INTO app.scratch SELECT * FROM app.item", "DELETE FROM app.scratch");
              it.settle();
            }),
        sql("create-table", "CREATE TABLE app.t (id INT PRIMARY KEY)", "DROP TABLE app.t"),
        sql("add-column", "ALTER TABLE app.scratch ADD c INT", "ALTER TABLE app.scratch DROP c"),
        sql("add-index", "CREATE INDEX i ON app.item (v)", "DROP INDEX i ON app.item"),
        sql("truncate", "TRUNCATE app.scratch"),
        sql("analyze", "ANALYZE TABLE app.item"),
        sql("create-view", "CREATE VIEW app.w AS SELECT id FROM app.item", "DROP VIEW app.w"),
        sql("create-database", "CREATE DATABASE other", "DROP DATABASE other"),
        sql(
                "add-partition",
                "ALTER TABLE app.ranged ADD PARTITION (PARTITION last VALUES LESS THAN MAXVALUE)",
                "ALTER TABLE app.ranged DROP PARTITION last")
            .growingWith(PARTITIONS),
        sql("grant", "CREATE USER ann", "GRANT SELECT ON app.item TO ann", "DROP USER ann"),
        sql(
            "describe",
            "SHOW TABLES FROM app",
            "SHOW CREATE TABLE app.item",
            "SELECT * FROM information_schema.columns WHERE table_schema = 'app' AND table_name = 'item'"),
        sql("show-status", "SHOW GLOBAL STATUS"),
        sql("process-list", "SHOW PROCESSLIST").growingWith(CONNECTIONS),
        quick("metrics", it -> it.get("/metrics")).growingWith(INSTANCES),
        command("status", it -> it.command("status")).growingWith(INSTANCES),
        command("snapshot", Operation::snapshot),
        command("backup", it -> it.command("backup create --quick"))
            .growingWith(BACKUPS)
            .listingFiles(),
        command("backup-list", it -> it.command("backup list")).growingWith(BACKUPS),
        command("clone", Operation::cloneAndPurge).growingWith(ACCOUNTS),
        new Operation("idle", 1, _ -> Waits.pause(idleTime), Set.of(INSTANCES)),
        command("add-replica", Operation::addReplica).growingWith(ACCOUNTS, DATA),
        command("switchover", Specimen::switchOver).growingWith(CONNECTIONS),
        new Operation(
            "restart",
            1,
            Specimen::restart,
            Set.of(DATA, ACCOUNTS, CONNECTIONS, INSTANCES, SNAPSHOTS)));
  }

  private static Operation sql(String name, String... statements) {
    return quick(name, it -> it.sql(statements));
  }

  private static Operation quick(String name, Specimen.Step step) {
    return new Operation(name, STATEMENT_RUNS, step, Set.of());
  }

  private static Operation command(String name, Specimen.Step step) {
    return new Operation(name, COMMAND_RUNS, step, Set.of());
  }

  private Operation growingWith(Dimension... dimensions) {
    return new Operation(name, runs, step, Set.of(dimensions), listsFiles);
  }

  private Operation listingFiles() {
    return new Operation(name, runs, step, mayGrowWith, true);
  }

  private static void snapshot(Specimen it) throws IOException {
    it.command(
        "ctl snapshot delete db " + found("(\\d+) +READY", it.command("ctl snapshot create db")));
  }

  private static void cloneAndPurge(Specimen it) throws IOException {
    String name = "clone" + it.unique();
    it.command("instance create " + name + " --from db --set buffer.pool.size=8M");
    it.command("instance delete --purge " + name);
  }

  private static void addReplica(Specimen it) throws IOException, SQLException {
    it.command("reader remove " + found("(\\S+) +jdbc:", it.command("reader add")));
  }

  private static String found(String pattern, String output) throws IOException {
    Matcher matcher = Pattern.compile(pattern).matcher(output);
    if (!matcher.find()) {
      throw new IOException("a command has printed no " + pattern + ":\n" + output);
    }
    return matcher.group(1);
  }
}
