package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.BinEntry;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableFile;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.Recycled;
import io.polarj.engine.schema.TypeKind;
import io.polarj.platform.clock.ClockHistory;
import io.polarj.sql.catalog.system.StoredViews;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.program.RoutineKind;
import io.polarj.sql.metadata.variable.RetentionVariables;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.binlog.MysqlNames;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.ResultColumn;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The procedures of {@code dbms_recycle}. They need {@link EntryPrivileges}, and treat an entry
 * that the account may not see as missing. Single-use.
 */
@NullMarked
public final class RecycleProcedures {

  /** Each procedure with its possible numbers of arguments. */
  public enum Procedure {
    SHOW_TABLES(0, 0),
    RESTORE_TABLE(1, 3),
    RESTORE_DB(1, 1),
    PURGE_TABLE(1, 1);

    private final int shortForm;
    private final int longForm;

    Procedure(int shortForm, int longForm) {
      this.shortForm = shortForm;
      this.longForm = longForm;
    }

    /** A stored procedure of the same name takes precedence. */
    public static Optional<Procedure> named(TableName name, Session session) {
      if (!"dbms_recycle".equalsIgnoreCase(name.schema())
          || RoutineKind.PROCEDURE.find(
                  session.services().engine().catalog().objects(), name.schema(), name.name())
              != null) {
        return Optional.empty();
      }
      return Stream.of(values())
          .filter(each -> each.name().equalsIgnoreCase(name.name()))
          .findAny();
    }

    @Override
    public String toString() {
      return "dbms_recycle." + name().toLowerCase(Locale.ROOT);
    }
  }

  private final Session session;
  private final RestoreSteps steps;
  private final Defaults defaults;
  private final StoredViews views;

  public RecycleProcedures(Session session, Defaults defaults, StoredViews views) {
    this.session = session;
    this.defaults = defaults;
    this.views = views;
    steps = new RestoreSteps(session);
  }

  public void call(Procedure procedure, List<String> arguments, ResultSink sink) {
    if (arguments.size() != procedure.shortForm && arguments.size() != procedure.longForm) {
      throw SqlError.SP_WRONG_NO_OF_ARGS.with(
          "PROCEDURE", procedure, procedure.longForm, arguments.size());
    }
    switch (procedure) {
      case SHOW_TABLES -> show(sink);
      case RESTORE_TABLE ->
          restore(named(arguments.getFirst()), arguments.subList(1, arguments.size()));
      case RESTORE_DB ->
          restore(
              newest(
                  arguments.getFirst(),
                  entry ->
                      entry.table() == null
                          && entry.origin().schema().equals(arguments.getFirst())),
              List.of());
      case PURGE_TABLE -> purge(named(arguments.getFirst()));
    }
  }

  /** Call it after DROP or TRUNCATE of permanent data, within the statement's locks. */
  static void reportOutcome(Session session, Object removed) {
    String warning =
        switch (session.services().engine().ddl().recycleBin().outcome()) {
          case NOT_OFFERED, KEPT -> null;
          case KEPT_AT_LOW_SPACE ->
              "Storage is almost full. The recycle bin has the data of '%s', but may purge it at any time";
          case DELETED ->
              "Storage is full, so the recycle bin does not keep the data of '%s': it was deleted";
        };
    if (warning != null) {
      session.warnings().warn(SqlError.UNKNOWN, warning.formatted(removed));
    }
  }

  private List<BinEntry> visible() {
    return BinEntry.all(steps.engine().catalog()).stream()
        .filter(entry -> new EntryPrivileges(session, entry).sees())
        .toList();
  }

  private BinEntry named(String name) {
    return newest(name, entry -> entry.name().equals(name));
  }

  private BinEntry newest(String name, Predicate<BinEntry> wanted) {
    return visible().reversed().stream()
        .filter(wanted)
        .findFirst()
        .orElseThrow(() -> missing(name));
  }

  static SqlException missing(String name) {
    return new SqlException(
        SqlError.NO_SUCH_TABLE,
        "The recycle bin has no entry '%s'; list its entries with CALL dbms_recycle.show_tables()"
            .formatted(name));
  }

  private List<BinEntry> tablesOf(BinEntry database) {
    return BinEntry.all(steps.engine().catalog()).stream()
        .filter(entry ->
            entry.table() != null && entry.origin().withTable("").equals(database.origin()))
        .toList();
  }

  /** The first six columns are PolarDB's. */
  private void show(ResultSink sink) {
    ColumnType text = new ColumnType(TypeKind.VARCHAR, false, 256, 0, Collation.DEFAULT, List.of());
    ColumnType time = MySqlTypes.temporal(TypeKind.DATETIME, 0);
    Duration retention =
        Duration.ofSeconds(
            session.services().globals().values().get(RetentionVariables.RECYCLE_SECONDS));
    Map<ObjectName, Long> bytes =
        steps.engine().tableFiles().stream()
            .collect(Collectors.toMap(TableFile::table, TableFile::bytes, Long::sum));
    List<BinEntry> entries = visible();
    ClockHistory clock = steps.engine().clockHistory();
    sink.columns(
        List.of(
            ResultColumn.of("SCHEMA", text),
            ResultColumn.of("TABLE", text),
            ResultColumn.of("ORIGIN_SCHEMA", text),
            ResultColumn.of("ORIGIN_TABLE", text),
            ResultColumn.of("RECYCLED_TIME", time),
            ResultColumn.of("PURGE_TIME", time),
            ResultColumn.of("STATEMENT", text),
            ResultColumn.of("PARTITIONS", text),
            ResultColumn.of("BYTES", ColumnType.of(TypeKind.BIGINT))));
    for (BinEntry entry : entries) {
      Recycled origin = entry.origin();
      sink.row(
          new Object[] {
            "__recycle_bin__",
            entry.name(),
            origin.schema(),
            origin.table(),
            local(origin.time(), clock),
            local(origin.expiry(retention, clock), clock),
            origin.cause().name().replace('_', ' '),
            String.join(",", entry.partitions()),
            bytes.getOrDefault(entry.storedName(), 0L)
          });
    }
    sink.end();
  }

  private LocalDateTime local(Instant databaseTime, ClockHistory clock) {
    long wallMicros = clock.wallMicros(ChronoUnit.MICROS.between(Instant.EPOCH, databaseTime));
    return LocalDateTime.ofInstant(
        Instant.ofEpochSecond(wallMicros / 1_000_000), session.timeZone());
  }

  private void restore(BinEntry entry, List<String> newName) {
    if (entry.table() != null) {
      ObjectName target =
          newName.isEmpty()
              ? new ObjectName(entry.origin().schema(), entry.origin().table())
              : validName(newName.getFirst(), newName.getLast());
      new TableRestore(steps, defaults, entry, target).run(Set.of());
    } else if (newName.isEmpty()) {
      new DatabaseRestore(steps, views, entry).run(tablesOf(entry), defaults);
    } else {
      throw SqlError.WRONG_ARGUMENTS.with(
          Procedure.RESTORE_TABLE + ": a database keeps its name; restore its tables one by one");
    }
  }

  private static ObjectName validName(String schema, String table) {
    if (!MysqlNames.isValid(table)) {
      throw SqlError.WRONG_ARGUMENTS.with(
          Procedure.RESTORE_TABLE + ": '" + table + "' is not a valid table name");
    }
    return new ObjectName(schema, table);
  }

  private void purge(BinEntry entry) {
    new EntryPrivileges(session, entry).require(Privilege.DROP);
    List<BinEntry> entries = Stream.concat(Stream.of(entry), tablesOf(entry).stream()).toList();
    steps.locking(
        entry,
        List.of(),
        () -> steps.engine().ddl().recycleBin().purge(entries, steps.waitSeconds()));
  }
}
