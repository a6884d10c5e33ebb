package io.polarj.engine.instance;

import io.polarj.engine.api.BinEntry;
import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.RecycleBin;
import io.polarj.engine.api.RowEvents;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.dictionary.RecycledRows;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lock.MetadataMode;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.Recycled;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.space.SpaceReserve;
import io.polarj.engine.table.TableContents;
import io.polarj.engine.trx.LoggedDdl;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides what {@link PrimaryDdl} recycles, and runs the DDL that takes entries out again. */
@NullMarked
final class PrimaryRecycleBin implements RecycleBin {
  private final PrimaryDdl ddl;
  private final PrimaryComponents components;
  private final CatalogCache catalog;
  private final Dictionary dictionary;
  private final AtomicLong lastMicros = new AtomicLong();
  private volatile Duration retention = Duration.ZERO;
  private volatile long latestStatementMicros = Long.MAX_VALUE;

  PrimaryRecycleBin(PrimaryDdl ddl, PrimaryComponents components) {
    this.ddl = ddl;
    this.components = components;
    catalog = components.catalog;
    dictionary = components.dictionary;
    // New entries are the newest, even if this primary's clock is behind its predecessor's.
    BinEntry.all(components.catalog).forEach(entry -> lastMicros.set(entry.origin().micros()));
  }

  @Override
  public void retention(Duration value) {
    if (!value.isZero()) {
      ddl.requireFormat(FormatLevel.V0_4, "the recycle bin");
    }
    retention = value;
  }

  Duration retention() {
    return retention;
  }

  @Override
  public long spareBytes() {
    return components.spareSpace.measure().bytes();
  }

  @Override
  public Outcome outcome() {
    return statement().binOutcome();
  }

  private DdlStatement statement() {
    return Objects.requireNonNull(components.ddlStatements.of(Thread.currentThread()));
  }

  /**
   * The origin for the entries of the thread's statement, or null if it must delete the data. Low
   * space is no reason to: {@link RetentionJob} then purges older entries.
   */
  @Nullable Recycled admit(Recycled.Cause cause, String schema) {
    Duration period = retention;
    if (period.isZero()) {
      return null;
    }
    DdlStatement statement = statement();
    SpareSpace.Reading space = components.spareSpace.measure();
    if (space.refusesWrites()) {
      statement.binOutcome(Outcome.DELETED);
      return null;
    }
    long now = components.clock.nowMicros();
    long micros = lastMicros.updateAndGet(last -> Math.max(last + 1, now));
    if (statement.binOutcome() == Outcome.NOT_OFFERED) {
      latestStatementMicros = micros;
    }
    statement.binOutcome(space.bytes() < 0 ? Outcome.KEPT_AT_LOW_SPACE : Outcome.KEPT);
    return new Recycled(cause, schema, "", micros, micros + TimeUnit.MICROSECONDS.convert(period));
  }

  /** The time of the latest statement's first entry. A DROP TABLE makes one for each table. */
  long latestStatementMicros() {
    return latestStatementMicros;
  }

  /** The rows that recycle a table and its leaves. The caller holds the dictionary lock. */
  List<StoredTable> recycledRows(StoredTable table, Recycled origin) {
    return Stream.concat(Stream.of(table), leaves(table))
        .map(each -> RecycledRows.of(each, origin, dictionary.nextVersion()))
        .toList();
  }

  private Stream<StoredTable> leaves(StoredTable table) {
    return table.withLeafIds().stream().skip(1).map(this::stored);
  }

  private StoredTable stored(long id) {
    return Objects.requireNonNull(catalog.stored(id));
  }

  @Override
  public long bytes(BinEntry entry) {
    return entry.tableIds().stream().mapToLong(this::fileBytes).sum();
  }

  /** Zero once the table has been dropped and its file removed. */
  long fileBytes(long tableId) {
    String path = Tablespaces.path(Math.toIntExact(tableId));
    try {
      return components.fileSystem.stat(path).size();
    } catch (IOException e) {
      if (catalog.stored(tableId) == null) {
        return 0;
      }
      throw new EngineException.StorageFailure("the size of " + path + " cannot be read", e);
    }
  }

  @Override
  public RecycleBin.SchemaContents contents(BinEntry schema) {
    String definition = components.catalog.objects().definition(BinEntry.keyOf(schema.origin()));
    if (definition == null) {
      throw new EngineException.NoSuchTable(Catalog.INTERNAL_SCHEMA, schema.name());
    }
    return RecycledRows.decodeSchema(definition);
  }

  @Override
  public Stream<Object[]> rows(long tableId, int index, int waitSeconds) {
    components.ddlStatements.run(
        waitSeconds, statement -> ddl.awaitBackgroundRollbacks(statement, waitSeconds));
    TableContents contents = new TableContents(components.tables.of(stored(tableId)).data());
    return contents.rows(contents.def().indexes().get(index));
  }

  @Override
  public boolean mayHaveRowsBelow(long leafId, Partitioning.Value bound) {
    return !dictionary.floors().reaches(leafId, bound);
  }

  /** Only DDL uses an entry, so replicas need no lock. */
  private StoredTable lock(DdlStatement statement, BinEntry entry) {
    statement.lock(List.of(entry.storedName()), MetadataMode.SHARED_UPGRADABLE);
    if (!entry.existsIn(components.catalog)) {
      throw new EngineException.NoSuchTable(Catalog.INTERNAL_SCHEMA, entry.name());
    }
    return stored(entry.tableIds().getFirst());
  }

  @Override
  public void restore(BinEntry entry, TableDef definition, int waitSeconds) {
    change(
        waitSeconds,
        statement -> {
          StoredTable table =
              lock(statement, entry).withDef(definition.withExtension(Recycled.class, null));
          statement.lock(List.of(ObjectName.of(definition)), MetadataMode.EXCLUSIVE);
          ddl.commit(
              statement,
              () -> {
                ddl.requireNewName(definition);
                return dictionary.putTables(
                    Stream.concat(Stream.of(table), leaves(table))
                        .map(each ->
                            each.withDef(
                                TableDefinitions.renamed(
                                    each.def(),
                                    definition.schema(),
                                    definition.name(),
                                    dictionary.nextVersion())))
                        .toList());
              });
        });
  }

  @Override
  public void refill(
      BinEntry entry,
      ObjectName target,
      Map<Long, Long> replacements,
      @Nullable Consumer<RowEvents> logRows,
      int waitSeconds) {
    components.ddlStatements.run(
        waitSeconds,
        statement -> {
          StoredTable recycled = lock(statement, entry);
          statement.lock(List.of(target), MetadataMode.SHARED_NO_WRITE);
          Refill refill =
              new Refill(
                  recycled,
                  ddl.require(target.schema(), target.table()),
                  replacements,
                  this::stored);
          if (logRows == null) {
            commit(refill, null, waitSeconds);
            return;
          }
          components.kernel.throttle().awaitSpaceToBegin();
          LoggedDdl logged = new LoggedDdl(components.transactions, List.of());
          try {
            logged.addRows(logRows);
            commit(refill, logged, waitSeconds);
          } finally {
            logged.end();
          }
        });
  }

  private void commit(Refill refill, @Nullable LoggedDdl logged, int waitSeconds) {
    change(
        waitSeconds,
        statement -> {
          statement.lock(List.of(ObjectName.of(refill.target().def())), MetadataMode.EXCLUSIVE);
          refill.adjustCounter(components.tables);
          ddl.commit(
              statement,
              () -> {
                List<StoredTable> rows =
                    refill.rows(dictionary.nextVersion(), components.kernel.redo().newestLsn() + 1);
                if (logged == null) {
                  dictionary.putTables(rows);
                } else {
                  dictionary.withCommitAction(logged::activate, () -> dictionary.putTables(rows));
                  logged.end();
                }
                refill.obsoleteIds().forEach(dictionary::removeTable);
                return rows;
              });
          refill.obsoleteIds().forEach(components.tables::discard);
        });
  }

  @Override
  public void purge(List<BinEntry> entries, int waitSeconds) {
    change(
        waitSeconds,
        statement -> {
          statement.lock(
              entries.stream().map(BinEntry::storedName).toList(), MetadataMode.SHARED_UPGRADABLE);
          List<BinEntry> present =
              entries.stream().filter(entry -> entry.existsIn(components.catalog)).toList();
          List<Long> ids = present.stream().flatMap(entry -> entry.tableIds().stream()).toList();
          List<ObjectKey> schemas =
              present.stream()
                  .filter(entry -> entry.table() == null)
                  .map(entry -> BinEntry.keyOf(entry.origin()))
                  .toList();
          ddl.commit(
              statement,
              () -> {
                // Schemas go first, so that a crash leaves none that silently lacks tables.
                if (!schemas.isEmpty()) {
                  dictionary.putObjects(schemas, CatalogObjects.NONE);
                }
                ids.forEach(dictionary::removeTable);
                return ids;
              });
          ids.forEach(components.tables::discard);
        });
  }

  private void change(int waitSeconds, Consumer<DdlStatement> work) {
    SpaceReserve.use(() -> components.ddlStatements.run(waitSeconds, work));
    components.purge.wake();
  }
}
