package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static io.polarj.engine.instance.Fixture.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Transaction;
import io.polarj.engine.btree.IndexStore;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.space.SpaceMap;
import io.polarj.engine.table.TableData;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.platform.progress.Progress;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class EngineCheckTest {
  private static final EngineConfig CONFIG =
      new EngineConfig(4L << 20, 1 << 20, 4 << 20, 8 << 20, 50, 2);
  private static final int ROWS = 2000;

  private final FaultyFileSystem fileSystem = new FaultyFileSystem();
  private PrimaryEngine engine = StoredDatabase.create(fileSystem, CONFIG);
  private TableData table;

  @AfterEach
  void stop() {
    engine.abandon();
  }

  private void load(IndexStructure structure, int padding) {
    Fixture.createTable(engine, structure);
    run(
        engine,
        t -> {
          for (long id = 0; id < ROWS; id++) {
            Fixture.insert(engine, t, id, id, (ROWS + id) + "x".repeat(padding));
          }
        });
    table = engine.tables().opened(engine.catalog().table(SCHEMA, TABLE).id()).data();
  }

  private void restart() {
    assertThat(engine.diagnostics().unreachablePages()).isEmpty();
    engine.diagnostics().purgeNow();
    engine.close();
    engine = StoredDatabase.open(fileSystem, CONFIG);
  }

  private byte[] entry(long id, long n) {
    return table.secondaries().getFirst().codec().encode(Fixture.row(id, n, null), 0);
  }

  private String finding(long id, long n, String what) {
    return "s.t.by_n key " + HexFormat.of().formatHex(entry(id, n)) + ": " + what;
  }

  @ParameterizedTest
  @EnumSource(IndexStructure.class)
  void namesEachWrongEntry(IndexStructure structure) {
    load(structure, 0);
    engine.diagnostics().flushMemtables();
    IndexStore index = table.secondaries().getFirst().tree();
    byte[] live = index.get(entry(0, 0));
    Random random = new Random(1);
    for (int round = 0; round < 10; round++) {
      long a = random.nextInt(ROWS / 2);
      long b = random.nextInt(ROWS / 2, ROWS);
      assertThat(engine.diagnostics().check()).isEmpty();
      index.put(entry(ROWS + a, b), live);
      assertThat(engine.diagnostics().check())
          .containsExactly(finding(ROWS + a, b, "entry without a row"));
      index.remove(entry(ROWS + a, b));
      index.remove(entry(a, a));
      assertThat(engine.diagnostics().check())
          .containsExactly(finding(a, a, "row without its entry"));
      // An exchange keeps the number of entries and the sum of their bytes.
      index.remove(entry(b, b));
      List.of(entry(a, b), entry(b, a)).forEach(key -> index.put(key, live));
      assertThat(engine.diagnostics().check())
          .containsExactlyInAnyOrder(
              finding(a, a, "row without its entry"), finding(b, b, "row without its entry"),
              finding(a, b, "entry of a row that has another key"),
                  finding(b, a, "entry of a row that has another key"));
      List.of(entry(a, b), entry(b, a)).forEach(index::remove);
      List.of(entry(a, a), entry(b, b)).forEach(key -> index.put(key, live));
    }
  }

  @Test
  void findsARowUnderAnotherKey() {
    load(IndexStructure.BTREE, 0);
    IndexStore rows = table.clustered().tree();
    byte[] key = table.clustered().codec().prefix(7L);
    rows.put(table.clustered().codec().prefix(-1L), rows.get(key));
    rows.remove(key);
    assertThat(engine.diagnostics().check()).contains(finding(7, 7, "entry without a row"));
  }

  @Test
  void openTransactionsAreNotDamage() {
    load(IndexStructure.BTREE, 0);
    Transaction open = Fixture.begin(engine);
    Fixture.setN(engine, open, 1, -1L);
    Fixture.delete(engine, open, 2);
    assertThat(engine.diagnostics().check()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"cached", "uncached", "unused"})
  void findsADamagedPageInStorage(String state) throws IOException {
    load(IndexStructure.BTREE, 0);
    int space = table.clustered().tree().spaceId();
    long pageNo =
        SpaceMap.read(engine.kernel(), space).highWater() - (state.equals("unused") ? 0L : 1L);
    restart();
    if (state.equals("cached")) {
      assertThat(engine.diagnostics().check()).isEmpty();
    }
    byte[] noise = new byte[PageLayout.PAGE_BYTES];
    new Random(1).nextBytes(noise);
    try (PolarFile file = fileSystem.open(Tablespaces.path(space), Set.of(OpenMode.WRITE))) {
      file.write(pageNo * PageLayout.PAGE_BYTES, MemorySegment.ofArray(noise));
    }
    assertThat(engine.diagnostics().check())
        .containsOnlyOnce(Tablespaces.path(space) + " page " + pageNo + ": wrong checksum");
  }

  @Test
  void visitsEachPageOnceAndReportsAllItsWork() {
    load(IndexStructure.BTREE, 2000);
    long pages = SpaceMap.read(engine.kernel(), table.clustered().tree().spaceId()).highWater();
    restart();
    Progress progress = Progress.silent();
    long before = engine.kernel().pool().requests();
    assertThat(engine.diagnostics().check(progress)).isEmpty();
    // The margin is for undo and the dictionary. Looking up the entries would take 30 times more.
    assertThat(engine.kernel().pool().requests() - before).isBetween(pages, 2 * pages);
    assertThat(progress.doneBytes())
        .isEqualTo(progress.totalBytes())
        .isGreaterThan(pages * PageLayout.PAGE_BYTES);
  }
}
