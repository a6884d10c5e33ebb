package io.polarj.binlog.follow;

import com.google.common.collect.Lists;
import io.polarj.binlog.follow.LoggedStatement.Name;
import io.polarj.engine.api.EngineInfo;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.error.ReplicationError;
import io.polarj.sql.expr.function.FunctionRegistry;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Decides which of the source's statements concern the followed databases. Used by one thread. */
final class StatementFilter {
  private final EngineInfo engine;
  private final Channel channel;
  private final BinlogConnection.Server source;
  private final SourceCatalog sourceCatalog;

  StatementFilter(
      EngineInfo engine,
      Channel channel,
      BinlogConnection.Server source,
      SourceCatalog sourceCatalog) {
    this.engine = engine;
    this.channel = channel;
    this.source = source;
    this.sourceCatalog = sourceCatalog;
  }

  boolean follows(String database) {
    return channel.follows(database)
        || (source.lowerCaseTableNames() != 0
            && channel.databases().stream().anyMatch(database::equalsIgnoreCase));
  }

  /** Whether the statement must be applied. Fails for one that must be, but cannot. */
  boolean concerns(LoggedStatement statement) {
    boolean followsAll = channel.databases().isEmpty();
    if (statement.isWithoutEffect()) {
      return false;
    }
    if (statement.isMaintenance()) {
      return !targetsWithStoredColumns(statement).isEmpty();
    }
    if (statement.changesAccounts()) {
      return followsAll;
    }
    boolean concerns = followsAll || (statement.isDdl() && definesFollowed(statement));
    if (!statement.isDdl() || statement.createsTableFromQuery()) {
      if (concerns || writesFollowed(statement, false, new HashSet<>())) {
        throw ReplicationError.REPLICA_FATAL_ERROR.with(
            "the source has logged as a statement a change that can reach a followed database; set binlog_format = ROW in all its sessions, and copy the data again");
      }
    } else {
      sourceCatalog.definitionsChanged();
    }
    return concerns;
  }

  /** The followed tables whose values can change if the source copies them. */
  List<TableDef> targetsWithStoredColumns(LoggedStatement statement) {
    UnaryOperator<String> stored =
        name -> source.lowerCaseTableNames() == 1 ? name.toLowerCase(Locale.ROOT) : name;
    return statement.targets().stream()
        .filter(name -> follows(name.schema()))
        .map(statement::objectName)
        .map(
            name -> engine.catalog().table(stored.apply(name.schema()), stored.apply(name.table())))
        .filter(table -> table != null && ComputedValues.hasStoredColumns(table))
        .toList();
  }

  private boolean definesFollowed(LoggedStatement statement) {
    List<Name> targets = statement.targets();
    int related =
        switch (statement.verb()) {
          case "DROP" -> 1;
          case "RENAME" -> 2;
          default -> Math.max(1, targets.size());
        };
    for (List<Name> names : Lists.partition(targets, related)) {
      if (names.stream().map(name -> follows(name.schema())).distinct().count() > 1) {
        throw ReplicationError.REPLICA_FATAL_ERROR.with(
            "the statement moves a table between a followed database and another one; copy the data again");
      }
    }
    return targets.stream().anyMatch(name -> follows(name.schema()));
  }

  /** Includes the writes through triggers, views and routines, which the log does not show. */
  private boolean writesFollowed(LoggedStatement statement, boolean writtenView, Set<Object> seen) {
    TableMentions mentions = new TableMentions(statement);
    List<TableMentions.Write> writes =
        writtenView
            ? mentions.all().stream()
                .map(each -> new TableMentions.Write(each.name(), null))
                .toList()
            : mentions.writes();
    for (TableMentions.Write write : writes) {
      ObjectName table = statement.objectName(write.table());
      if (follows(table.schema())
          ? mayHaveColumn(table, write.column())
          : anyWritesFollowed(table, sourceCatalog.ofTable(table), seen)) {
        return true;
      }
    }
    return calls(statement).stream()
        .anyMatch(routine -> anyWritesFollowed(routine, sourceCatalog.ofRoutine(routine), seen));
  }

  private boolean anyWritesFollowed(
      ObjectName owner, List<SourceCatalog.Body> bodies, Set<Object> seen) {
    return bodies.stream()
        .filter(body -> seen.add(List.of(owner, body)))
        .anyMatch(body ->
            body.sql().isEmpty()
                || writesFollowed(
                    new LoggedStatement(
                        owner.schema(), body.sql(), body.options(), source.mariadb()),
                    body.view(),
                    seen));
  }

  private boolean mayHaveColumn(ObjectName name, String column) {
    TableDef table = engine.catalog().table(name.schema(), name.table());
    return column == null || table == null || table.column(column) >= 0;
  }

  /** The names that can be those of stored routines. */
  private static Set<ObjectName> calls(LoggedStatement statement) {
    Set<ObjectName> calls = new HashSet<>();
    for (int i = 0; i < statement.tokens().size(); i++) {
      if (statement.isIdentifier(i)
          && statement.token(i).isName()
          && !statement.isSymbol(i - 1, ".")) {
        Name name = statement.name(i);
        boolean builtIn = name.to() == i && FunctionRegistry.find(statement.word(i)) != null;
        if (statement.word(i - 1).equals("CALL")
            || (statement.isSymbol(name.to() + 1, "(") && !builtIn)) {
          calls.add(statement.objectName(name));
        }
      }
    }
    return calls;
  }
}
