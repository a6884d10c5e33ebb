package io.polarj.engine.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.EncodedKey;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.Posting;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.codec.Tokenizer;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.IndexOptions;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.engine.table.EngineTable;
import io.polarj.engine.table.TableData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The postings of a FULLTEXT index follow their rows through snapshots, rollback, recovery and
 * purge.
 */
class FullTextIndexTest {
  private static final EngineConfig CONFIG =
      new EngineConfig(32L << 20, 8L << 20, 16 << 20, 64L << 20, 75, 5);
  private static final List<String> WORDS = List.of("oak", "ash", "elm", "fir", "yew", "pine");

  private FaultyFileSystem files = new FaultyFileSystem();
  private PrimaryEngine engine;

  @BeforeEach
  void createTable() {
    engine = StoredDatabase.create(files, CONFIG);
    engine.createSchema(Fixture.SCHEMA);
    TableDef base = Fixture.table(Fixture.TABLE);
    ColumnDef text =
        ColumnDef.of(
            "text", ColumnType.of(TypeKind.LONGTEXT).withCollation(Collation.DEFAULT), false);
    IndexDef words =
        new IndexDef(
            0,
            "words",
            false,
            false,
            List.of(new IndexColumn(1, 0)),
            IndexOptions.DEFAULT.withKind(IndexKind.FULLTEXT));
    engine.createTable(
        base.withColumns(List.of(base.columns().getFirst(), text))
            .withIndexes(List.of(base.primary(), words)));
  }

  @AfterEach
  void stop() {
    engine.abandon();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void everySnapshotFindsExactlyItsOwnRows(long seed) throws Exception {
    Random random = new Random(seed);
    for (int round = 1; round <= 60; round++) {
      Transaction reader = Fixture.begin(engine);
      assertPostingsMatchRows(reader);
      Transaction writer = Fixture.begin(engine);
      changeRows(writer, random);
      Savepoint savepoint = writer.savepoint();
      changeRows(writer, random);
      assertPostingsMatchRows(writer);
      writer.rollbackTo(savepoint);
      if (round % 20 == 0) {
        crash(random);
        continue;
      }
      if (random.nextBoolean()) {
        writer.commit();
      } else {
        writer.rollback();
      }
      engine.diagnostics().purgeNow();
      assertPostingsMatchRows(reader);
      reader.commit();
    }
    Fixture.run(engine, this::assertPostingsMatchRows);
    Fixture.run(
        engine,
        transaction ->
            Fixture.lockedIds(engine, transaction, 0)
                .forEach(id -> Fixture.delete(engine, transaction, id)));
    assertPurgeLeavesEntries(0);
  }

  @Test
  void updateThatAddsMoreThan65535WordsRollsBack() {
    Fixture.run(engine, transaction -> put(transaction, 1, "oak"));
    Transaction writer = Fixture.begin(engine);
    put(
        writer,
        1,
        IntStream.range(0, 66_000).mapToObj(i -> "tree" + i).collect(Collectors.joining(" ")));
    writer.rollback();
    Fixture.run(engine, this::assertPostingsMatchRows);
    assertPurgeLeavesEntries(1);
  }

  private void assertPurgeLeavesEntries(long count) {
    Awaitility.await()
        .atMost(Duration.ofMinutes(2))
        .until(this::entriesAfterPurge, entries -> entries == count);
    assertThat(engine.diagnostics().check()).isEmpty();
  }

  /** Includes delete-marked entries. */
  private long entriesAfterPurge() {
    engine.diagnostics().purgeNow();
    Transaction transaction = Fixture.begin(engine);
    TableData table = ((EngineTable) Fixture.open(engine, transaction)).data();
    IndexCursor entries = table.secondaries().getFirst().tree().ascending(null, null);
    long count = 0;
    while (entries.next()) {
      count++;
    }
    transaction.commit();
    return count;
  }

  private void crash(Random random) throws Exception {
    // This commit also makes the redo of the unfinished transaction durable.
    engine.createSchema("flush" + random.nextLong());
    engine.abandon();
    files = files.afterPowerLoss(random);
    engine = StoredDatabase.open(files, CONFIG);
    engine.diagnostics().awaitRollbackOfLosers();
  }

  private void changeRows(Transaction transaction, Random random) {
    for (long id : random.longs(4, 0, 8).toArray()) {
      if (random.nextInt(3) == 0 && Fixture.locked(engine, transaction, id) != null) {
        Fixture.delete(engine, transaction, id);
      } else {
        put(
            transaction,
            id,
            random
                .ints(random.nextInt(6), 0, WORDS.size())
                .mapToObj(WORDS::get)
                .collect(Collectors.joining(" ")));
      }
    }
  }

  private void put(Transaction transaction, long id, String text) {
    Table table = Fixture.open(engine, transaction);
    Row current = Fixture.locked(engine, transaction, id);
    if (current == null) {
      table.insert(transaction, new Object[] {id, text});
    } else {
      table.update(transaction, current, new Object[] {id, text});
    }
  }

  private void assertPostingsMatchRows(Transaction transaction) {
    Table table = Fixture.open(engine, transaction);
    IndexDef index = table.def().indexes().getLast();
    for (String word : WORDS) {
      List<Long> expected = new ArrayList<>();
      for (Row row : scan(transaction, table.def().primary(), KeyRange.ALL)) {
        Stream.of(((String) row.get(1)).split(" "))
            .filter(word::equals)
            .forEach(_ -> expected.add(row.getLong(0)));
      }
      EncodedKey key =
          Tokenizer.of(table.def(), index).frequencies(List.of(word)).keySet().iterator().next();
      List<Long> found = new ArrayList<>();
      for (Row entry : scan(transaction, index, KeyRange.prefix((Object) key.bytes()))) {
        Posting posting = (Posting) entry;
        long id = table.get(transaction, posting.rowKey(), ReadMode.SNAPSHOT).getLong(0);
        found.addAll(Collections.nCopies(posting.frequency(), id));
      }
      assertThat(found).as(word).containsExactlyInAnyOrderElementsOf(expected);
    }
  }

  private List<Row> scan(Transaction transaction, IndexDef index, KeyRange range) {
    try (RowCursor rows =
        Fixture.open(engine, transaction)
            .scan(transaction, index, range, false, false, ReadMode.SNAPSHOT)) {
      return Stream.generate(rows::next).takeWhile(Objects::nonNull).toList();
    }
  }
}
