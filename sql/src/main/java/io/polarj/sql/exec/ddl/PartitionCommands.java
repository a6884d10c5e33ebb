package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.PartitionChange;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.TableStore;
import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.Partitioning.Kind;
import io.polarj.engine.schema.Partitioning.Listing;
import io.polarj.engine.schema.Partitioning.Method;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.sql.bind.validate.PartitionNames;
import io.polarj.sql.error.PartitionError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.parse.ast.AlterMethod;
import io.polarj.sql.parse.ast.PartitionAction;
import io.polarj.sql.parse.ast.PartitionClause.Definition;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.binlog.ChangeCapture;
import io.polarj.sql.session.binlog.TableEffect;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs ADD, DROP, TRUNCATE, REBUILD, COALESCE and REORGANIZE PARTITION. Single-use. */
final class PartitionCommands {
  private final TableStore store;
  private final Session session;
  private final TableDef table;
  private final Partitioning old;
  private final PartitionDefinition definition;
  private final AlterMethod method;
  private final int waitSeconds;

  PartitionCommands(
      TableStore store, Session session, TableDef table, AlterMethod method, int waitSeconds) {
    this.store = store;
    this.session = session;
    this.table = table;
    this.method = method;
    this.waitSeconds = waitSeconds;
    old = partitioningOf(table);
    definition = new PartitionDefinition(table, session);
  }

  static Partitioning partitioningOf(TableDef table) {
    Partitioning partitioning = Partitioning.of(table);
    if (partitioning == null) {
      throw PartitionError.PARTITION_MGMT_ON_NONPARTITIONED.with();
    }
    return partitioning;
  }

  void run(PartitionAction action) {
    switch (action) {
      case PartitionAction.Add add -> add(add);
      case PartitionAction.Drop drop -> drop(drop.names());
      case PartitionAction.Truncate truncate -> truncate(truncate.names());
      case PartitionAction.RebuildLeaves rebuild -> rebuild(rebuild);
      case PartitionAction.Coalesce coalesce -> coalesce(coalesce.count());
      case PartitionAction.Reorganize reorganize -> reorganize(reorganize);
      case PartitionAction.Repartition _, PartitionAction.Exchange _ ->
          throw new IllegalArgumentException(action + " is not a command on partitions");
    }
  }

  private void rebuild(PartitionAction.RebuildLeaves rebuild) {
    EngineOption.check(new TableName(table.schema(), table.name()), rebuild.storage(), session);
    BitSet leaves = leaves(rebuild.names(), "REBUILD");
    Partitioning converted =
        old.withLeaves(position -> {
          Partition leaf = old.leaves().get(position);
          return leaves.get(position)
              ? StorageOptions.changed(TableStorage.of(table, leaf), rebuild.storage())
                  .applyTo(table, leaf)
              : leaf;
        });
    apply(
        with(converted),
        PartitionChange.rebuilding(
            leaves.stream()
                .mapToObj(leaf -> old.leaves().get(leaf).tableId())
                .collect(Collectors.toSet())));
  }

  private boolean hasValues() {
    return old.method().kind().hasValues();
  }

  private int count() {
    return old.partitions().size();
  }

  private void add(PartitionAction.Add add) {
    add.definitions().forEach(each -> PartitionValues.requireForm(old.method(), each));
    if (add.definitions().isEmpty() && hasValues() && add.count() > 0) {
      throw PartitionError.PARTITIONS_MUST_BE_DEFINED.with(old.method().kind());
    }
    if (add.definitions().isEmpty() && add.count() == 0) {
      throw PartitionError.ADD_PARTITION_NO_NEW_PARTITION.with();
    }
    PartitionDefinition.requireCount((long) count() + add.count(), old.leavesPerPartition());
    Partitioning added =
        add.count() > 0
            ? created(PartitionDefinition.numbered(count(), add.count()), false)
            : created(add.definitions(), true);
    Partitioning changed = replaced(new BitSet(), count(), added);
    if (hasValues()) {
      apply(with(changed), PartitionChange.NONE);
    } else {
      rehash(changed);
    }
  }

  private void coalesce(int removed) {
    if (hasValues()) {
      throw PartitionError.COALESCE_ONLY_ON_HASH_PARTITION.with();
    }
    if (removed == 0) {
      throw PartitionError.COALESCE_PARTITION_NO_PARTITION.with();
    }
    if (removed >= count()) {
      throw PartitionError.DROP_LAST_PARTITION.with();
    }
    rehash(
        new Partitioning(
            old.method(), old.partitions().subList(0, count() - removed), null, List.of()));
  }

  /** With LINEAR, only the partitions that are split or merged are copied. */
  private void rehash(Partitioning changed) {
    int smaller = Math.min(count(), changed.partitions().size());
    BitSet copied = new BitSet();
    copied.set(0, old.method().linear() ? 0 : smaller);
    for (int extra = smaller; extra < Math.max(count(), changed.partitions().size()); extra++) {
      int partner = extra;
      while (partner >= smaller) {
        partner -= Integer.highestOneBit(partner);
      }
      copied.set(partner);
    }
    move(emptied(changed, copied));
  }

  private static Partitioning emptied(Partitioning partitioning, BitSet leaves) {
    return partitioning.withLeaves(leaf ->
        leaves.get(leaf)
            ? partitioning.leaves().get(leaf).withTableId(0)
            : partitioning.leaves().get(leaf));
  }

  private void drop(List<String> names) {
    if (!hasValues()) {
      throw PartitionError.ONLY_ON_RANGE_LIST_PARTITION.with("DROP");
    }
    if (names.size() >= count()) {
      throw PartitionError.DROP_LAST_PARTITION.with();
    }
    Partitioning nothing = new Partitioning(old.method(), List.of(), old.submethod(), List.of());
    apply(with(replaced(partitions(names, "DROP"), 0, nothing)), PartitionChange.NONE);
    RecycleProcedures.reportOutcome(session, ObjectName.of(table));
  }

  private void truncate(List<String> names) {
    if (names.isEmpty()
        || PartitionNames.leaves(table, names).cardinality() == old.leaves().size()) {
      store.truncateTable(table.schema(), table.name(), waitSeconds);
    } else {
      apply(with(emptied(old, PartitionNames.leaves(table, names))), PartitionChange.NONE);
    }
    RecycleProcedures.reportOutcome(session, ObjectName.of(table));
  }

  private void reorganize(PartitionAction.Reorganize reorganize) {
    List<Definition> definitions = reorganize.definitions();
    if (reorganize.names().isEmpty()) {
      throw PartitionError.REORG_NO_PARAM.with();
    }
    definitions.forEach(each -> PartitionValues.requireForm(old.method(), each));
    if (!hasValues() && definitions.size() != reorganize.names().size()) {
      throw PartitionError.REORG_HASH_ONLY_ON_SAME_NO.with();
    }
    if (reorganize.names().size() > count()) {
      throw PartitionError.REORG_PARTITION_NOT_EXIST.with();
    }
    BitSet removed = partitions(reorganize.names(), "REORGANIZE");
    int first = removed.nextSetBit(0);
    if (removed.length() - first != removed.cardinality()) {
      throw PartitionError.CONSECUTIVE_REORG_PARTITIONS.with();
    }
    Partitioning added = created(definitions, true);
    if (old.method().kind() == Kind.RANGE) {
      int growth =
          PartitionValues.compare(
              added.partitions().getLast().values().getFirst(),
              old.partitions().get(removed.length() - 1).values().getFirst());
      if (growth < 0 || (growth > 0 && removed.length() < count())) {
        throw PartitionError.REORG_OUTSIDE_RANGE.with();
      }
    }
    move(replaced(removed, first, added));
  }

  /** The positions of partitions, each of which must be named once. */
  private BitSet partitions(List<String> names, String verb) {
    Set<String> wanted = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    wanted.addAll(names);
    BitSet found = new BitSet();
    IntStream.range(0, count())
        .filter(i -> wanted.contains(old.partitions().get(i).name()))
        .forEach(found::set);
    if (found.cardinality() != names.size()) {
      throw PartitionError.DROP_PARTITION_NON_EXISTENT.with(verb);
    }
    return found;
  }

  private BitSet leaves(List<String> names, String verb) {
    partitions(names, verb);
    return PartitionNames.leaves(
        table, names.isEmpty() ? old.partitions().stream().map(Partition::name).toList() : names);
  }

  /** New partitions, with the methods that the table has once they are part of it. */
  private Partitioning created(List<Definition> definitions, boolean named) {
    int subcount = old.submethod() == null ? 0 : old.leavesPerPartition();
    Method submethod = old.submethod();
    for (Definition each : definitions) {
      if (!each.subpartitions().isEmpty()) {
        if (each.subpartitions().size() != subcount) {
          throw PartitionError.ADD_PARTITION_SUBPART.with();
        }
        submethod = submethod.withListing(Listing.NAMED);
      }
    }
    Listing listing =
        named || old.method().listing() == Listing.NAMED ? Listing.NAMED : Listing.COUNTED;
    return definition.of(old.method().withListing(listing), definitions, submethod, subcount);
  }

  /** The partitioning without some partitions, and with others before an old position. */
  private Partitioning replaced(BitSet removed, int position, Partitioning added) {
    List<Partition> partitions = new ArrayList<>();
    List<Partition> subpartitions = new ArrayList<>();
    for (int i = 0; i <= count(); i++) {
      if (i == position) {
        partitions.addAll(added.partitions());
        subpartitions.addAll(added.subpartitions());
      }
      if (i < count() && !removed.get(i)) {
        partitions.add(old.partitions().get(i));
        subpartitions.addAll(old.subpartitionsOf(i));
      }
    }
    return definition.validated(
        new Partitioning(added.method(), partitions, added.submethod(), subpartitions));
  }

  private TableDef with(Partitioning partitioning) {
    return table.withExtension(Partitioning.class, partitioning);
  }

  private void move(Partitioning changed) {
    if (method.lock() == AlterMethod.Lock.NONE) {
      throw SqlError.ALTER_NOT_SUPPORTED_REASON.with(
          "LOCK=NONE", "Moving rows between partitions requires a lock", "LOCK=SHARED");
    }
    apply(with(changed), PartitionAlteration.moving(with(changed), session));
  }

  private void apply(TableDef changed, PartitionChange partitions) {
    if (method.algorithm() == AlterMethod.Algorithm.INSTANT) {
      throw SqlError.ALTER_NOT_SUPPORTED.with("ALGORITHM=INSTANT", "ALGORITHM=COPY/INPLACE");
    }
    ObjectName name = ObjectName.of(table);
    if (method.lock() == AlterMethod.Lock.SHARED) {
      store.blockWriters(List.of(name), waitSeconds);
    }
    session
        .binlog()
        .capture()
        .describe(new ChangeCapture.TableChange(() -> new TableEffect(changed, List.of())));
    store.alterTables(
        List.of(new TableChange(name, changed, null).withPartitions(partitions)),
        TableChange.Verifier.NONE,
        waitSeconds);
  }
}
