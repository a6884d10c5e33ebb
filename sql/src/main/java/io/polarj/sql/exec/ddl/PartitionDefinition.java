package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.Partitioning.Listing;
import io.polarj.engine.schema.Partitioning.Method;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.error.PartitionError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.parse.ast.PartitionClause;
import io.polarj.sql.parse.ast.PartitionClause.Definition;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.plan.partition.PartitionKeys;
import io.polarj.sql.plan.partition.Partitioner;
import io.polarj.sql.session.Session;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds and validates the partitioning of a table, whose other parts are already valid. */
record PartitionDefinition(TableDef table, Session session) {
  static final int MAX_LEAVES = 8192;

  private static final int MAX_NAME_LENGTH = 64;
  private static final int MAX_COMMENT_LENGTH = 1024;

  /** The table with the partitioning of a clause, which may be null. All its leaves are new. */
  TableDef with(PartitionClause clause) {
    return table.withExtension(Partitioning.class, clause == null ? null : validated(of(clause)));
  }

  private Partitioning of(PartitionClause clause) {
    List<Definition> definitions = clause.definitions();
    definitions.forEach(definition -> PartitionValues.requireForm(clause.method(), definition));
    if (clause.method().kind().hasValues() && definitions.isEmpty()) {
      throw PartitionError.PARTITIONS_MUST_BE_DEFINED.with(clause.method().kind());
    }
    int named = definitions.isEmpty() ? 0 : definitions.getFirst().subpartitions().size();
    if (clause.submethod() == null ? named > 0 : !clause.method().kind().hasValues()) {
      throw PartitionError.SUBPARTITION.with();
    }
    if (definitions.stream().anyMatch(definition -> definition.subpartitions().size() != named)
        || (named > 0 && clause.subcount() > 0 && named != clause.subcount())) {
      throw SqlError.PARSE.with(
          "Wrong number of subpartitions defined, mismatch with previous setting");
    }
    int subcount = clause.submethod() == null ? 0 : Math.max(1, Math.max(named, clause.subcount()));
    requireCount(Math.max(clause.count(), definitions.size()), subcount);
    PartitionFunctions functions = new PartitionFunctions(table, session);
    Method method =
        functions.checked(clause.method()).withListing(listing(definitions.size(), clause.count()));
    Method submethod =
        clause.submethod() == null
            ? null
            : functions.checked(clause.submethod()).withListing(listing(named, clause.subcount()));
    return of(
        method,
        definitions.isEmpty() ? numbered(0, Math.max(1, clause.count())) : definitions,
        submethod,
        subcount);
  }

  private static Listing listing(int named, int counted) {
    return named > 0 ? Listing.NAMED : counted > 0 ? Listing.COUNTED : Listing.OMITTED;
  }

  static void requireCount(long partitions, int subpartitions) {
    if (partitions * Math.max(1, subpartitions) > MAX_LEAVES) {
      throw PartitionError.TOO_MANY_PARTITIONS.with();
    }
  }

  /** The definitions of partitions that only a count has declared. */
  static List<Definition> numbered(int first, int count) {
    return IntStream.range(first, first + count).mapToObj(number -> plain("p" + number)).toList();
  }

  private static Definition plain(String name) {
    return new Definition(name, null, List.of(), Map.of(), List.of());
  }

  /** New partitions under valid methods. Each has {@code subcount} subpartitions, or none for 0. */
  Partitioning of(Method method, List<Definition> definitions, Method submethod, int subcount) {
    PartitionValues values = new PartitionValues(table, method, session);
    List<Partition> partitions = new ArrayList<>();
    List<Partition> subpartitions = new ArrayList<>();
    for (Definition definition : definitions) {
      partitions.add(
          partition(definition, Map.of())
              .withValues(values.of(definition.name(), definition.values())));
      for (int i = 0; i < subcount; i++) {
        Definition sub =
            definition.subpartitions().isEmpty()
                ? plain(definition.name() + "sp" + i)
                : definition.subpartitions().get(i);
        subpartitions.add(partition(sub, definition.options()));
      }
    }
    return new Partitioning(method, partitions, submethod, subpartitions);
  }

  private Partition partition(Definition definition, Map<String, String> inherited) {
    String name = definition.name();
    if (name.length() > MAX_NAME_LENGTH) {
      throw SqlError.TOO_LONG_IDENT.with(name);
    }
    if (name.isEmpty() || name.endsWith(" ")) {
      throw PartitionError.WRONG_PARTITION_NAME.with();
    }
    Map<String, String> options = new HashMap<>(inherited);
    options.putAll(definition.options());
    if (options.getOrDefault("COMMENT", "").length() > MAX_COMMENT_LENGTH) {
      throw PartitionError.TOO_LONG_TABLE_PARTITION_COMMENT.with(name, MAX_COMMENT_LENGTH);
    }
    EngineOption.check(new TableName(table.schema(), table.name()), definition.options(), session);
    Partition partition =
        new Partition(name, List.of(), StorageOptions.others(options), List.of(), 0);
    return StorageOptions.changed(TableStorage.of(table), options).applyTo(table, partition);
  }

  /** Checks an existing partitioning against changed columns, and converts its values to them. */
  Partitioning adapted(Partitioning old) {
    PartitionFunctions functions = new PartitionFunctions(table, session);
    Method method = functions.checked(old.method());
    PartitionValues values = new PartitionValues(table, method, session);
    List<Partition> partitions =
        old.partitions().stream()
            .map(each ->
                each.withValues(
                    values.of(
                        each.name(),
                        each.values().stream().map(Partitioning.Value::literals).toList())))
            .toList();
    return new Partitioning(
        method,
        partitions,
        old.submethod() == null ? null : functions.checked(old.submethod()),
        old.subpartitions());
  }

  Partitioning validated(Partitioning partitioning) {
    requireCount(partitioning.leaves().size(), 0);
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    Stream.concat(partitioning.partitions().stream(), partitioning.subpartitions().stream())
        .map(Partition::name)
        .filter(name -> !names.add(name))
        .findFirst()
        .ifPresent(name -> {
          throw PartitionError.SAME_NAME_PARTITION.with(name);
        });
    PartitionValues.requireDisjoint(partitioning);
    requireSuitableTable(partitioning);
    requireNoPrefixOnKey(partitioning.method());
    return partitioning;
  }

  /** Each leaf enforces unique keys alone, so equal keys must have the same leaf. */
  private void requireSuitableTable(Partitioning partitioning) {
    if (table.columns().stream().anyMatch(column -> column.type().kind() == TypeKind.GEOMETRY)) {
      throw SqlError.CHECK_NOT_IMPLEMENTED.with("GEOMETRY");
    }
    List<Integer> columns =
        new Partitioner(
                table.withExtension(Partitioning.class, partitioning), BindInputs.of(session))
            .columns();
    for (IndexDef index : table.indexes()) {
      if (index.kind() == IndexKind.FULLTEXT) {
        throw SqlError.TABLE_CANT_HANDLE_FT.with();
      }
      if (index.kind() == IndexKind.VECTOR) {
        throw SqlError.NOT_SUPPORTED_YET.with("a VECTOR index on a partitioned table");
      }
      List<Integer> whole =
          index.columns().stream()
              .filter(part -> part.prefixLength() == 0)
              .map(IndexColumn::column)
              .toList();
      if (index.unique() && !index.columns().isEmpty() && !whole.containsAll(columns)) {
        throw PartitionError.UNIQUE_KEY_NEED_ALL_FIELDS_IN_PF.with(
            actsAsPrimary(index) ? "PRIMARY KEY" : "UNIQUE INDEX");
      }
    }
  }

  private void requireNoPrefixOnKey(Method method) {
    List<Integer> hashed =
        method.kind() == Partitioning.Kind.KEY ? PartitionKeys.columnsOf(table, method) : List.of();
    for (IndexDef index : table.indexes()) {
      for (IndexColumn part : index.columns()) {
        if (part.prefixLength() > 0 && hashed.contains(part.column())) {
          String column = table.columns().get(part.column()).name();
          throw PartitionError.PARTITION_PREFIX_KEY_NOT_SUPPORTED.with(
              table.schema(), table.name(), column, column, part.prefixLength());
        }
      }
    }
  }

  /** MySQL takes the first unique key without NULL for a missing primary key. */
  private boolean actsAsPrimary(IndexDef index) {
    return index.primary()
        || (!table.hasPrimaryKey()
            && table.indexes().indexOf(index) == 1
            && index.columns().stream()
                .noneMatch(part -> table.columns().get(part.column()).nullable()));
  }
}
