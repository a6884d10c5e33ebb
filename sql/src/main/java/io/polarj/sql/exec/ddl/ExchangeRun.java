package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.DdlEngine;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.schema.Archiving;
import io.polarj.engine.schema.CheckConstraint;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.PartitionName;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableExtension;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.bind.validate.PartitionNames;
import io.polarj.sql.catalog.TableOptions;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.error.PartitionError;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.parse.ast.PartitionAction;
import io.polarj.sql.plan.partition.Partitioner;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.binlog.ChangeCapture;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Validates and runs EXCHANGE PARTITION. */
record ExchangeRun(DdlEngine engine, Session session, TableDef table, TableDef other) {

  void run(PartitionAction.Exchange exchange, int waitSeconds) {
    Partitioning partitioning = PartitionCommands.partitioningOf(table);
    requireOrdinaryTable();
    int leaf = PartitionNames.leaves(table, List.of(exchange.name())).nextSetBit(0);
    if (!partitioning.leaves().get(leaf).name().equalsIgnoreCase(exchange.name())) {
      throw PartitionError.PARTITION_INSTEAD_OF_SUBPARTITION.with();
    }
    TableDef stored =
        partitioning.leafDefinition(table, leaf).withExtension(PartitionName.class, null);
    if (!shape(stored).equals(shape(other)) || !checks(table).equals(checks(other))) {
      throw PartitionError.TABLES_DIFFERENT_METADATA.with();
    }
    if (!TableOptions.rowFormat(table).equals(TableOptions.rowFormat(other))) {
      throw PartitionError.PARTITION_EXCHANGE_DIFFERENT_OPTION.with("ROW_FORMAT");
    }
    session
        .binlog()
        .capture()
        .describe(
            new ChangeCapture.TableChange(() ->
                ReplicaEffects.ofExchange(
                    table, engine.hasRowVersions(table) || engine.hasRowVersions(other))));
    engine.exchangePartition(
        ObjectName.of(table),
        leaf,
        ObjectName.of(other),
        rows -> {
          if (exchange.validates()) {
            requireRowsIn(leaf, rows);
          }
        },
        waitSeconds);
  }

  private void requireOrdinaryTable() {
    if (Partitioning.of(other) != null) {
      throw PartitionError.PARTITION_EXCHANGE_PART_TABLE.with(other.name());
    }
    if (!Store.of(other).has(Capability.PARTITIONS)) {
      throw PartitionError.PARTITION_EXCHANGE_TEMP_TABLE.with(other.name());
    }
    if (!engine.catalog().relatedTables(ObjectName.of(other)).isEmpty()) {
      throw PartitionError.PARTITION_EXCHANGE_FOREIGN_KEY.with(other.name());
    }
  }

  /** Everything that decides how rows and keys are stored. */
  static List<Object> shape(TableDef def) {
    List<List<Object>> columns =
        def.columns().stream()
            .map(c ->
                Arrays.<Object>asList(
                    c.name().toLowerCase(Locale.ROOT),
                    withoutDisplayWidth(c.type()),
                    c.nullable(),
                    c.generation(),
                    c.autoIncrement()))
            .toList();
    Set<List<Object>> indexes =
        def.indexes().stream()
            .map(i ->
                List.<Object>of(
                    i.name().toLowerCase(Locale.ROOT),
                    i.unique(),
                    i.kind(),
                    i.columns(),
                    i.options().words()))
            .collect(Collectors.toSet());
    // The rows keep their storage, which archiving can change at any time.
    List<TableExtension> extensions =
        TableStorage.DEFAULT.applyTo(def).withExtension(Archiving.class, null).extensions();
    return List.of(columns, indexes, extensions);
  }

  private static ColumnType withoutDisplayWidth(ColumnType type) {
    return MySqlTypes.isInteger(type) && type.kind() != TypeKind.BIT
        ? MySqlTypes.integer(type.kind(), type.unsigned(), 0)
        : type;
  }

  static Set<String> checks(TableDef def) {
    return def.checks().stream()
        .filter(CheckConstraint::enforced)
        .map(CheckConstraint::condition)
        .collect(Collectors.toSet());
  }

  private void requireRowsIn(int leaf, TableChange.Contents rows) {
    Partitioner partitioner = Partitioner.of(table, BindInputs.of(session));
    EvalContext context = new EvalContext(null, session);
    rows.forEachRow(row -> {
      session.checkInterrupted();
      if (partitioner.leafOf(row, context) != leaf) {
        throw PartitionError.ROW_DOES_NOT_MATCH_PARTITION.with();
      }
    });
  }
}
