package io.polarj.engine.check;

import io.polarj.engine.btree.TreeCheck;
import io.polarj.engine.buffer.PageSource;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.changebuffer.ChangeBuffer;
import io.polarj.engine.dictionary.CatalogView;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.schema.PartitionName;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.space.SpaceMap;
import io.polarj.engine.space.SpaceShrinker;
import io.polarj.engine.table.TableCheck;
import io.polarj.engine.table.TableRegistry;
import io.polarj.engine.trx.Transactions;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the whole database: every page checksum, the dictionary, the undo streams, every tree,
 * and every index against its table. The result lists the findings and is empty if there are none.
 * Tables must not change meanwhile. Records of open transactions are skipped.
 */
public final class EngineCheck {
  private static final Logger LOG = LoggerFactory.getLogger(EngineCheck.class);
  private static final ValueLayout.OfInt INT =
      ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final int ATTEMPTS = 5;

  private final PageSource source;
  private final Dictionary dictionary;
  private final Transactions transactions;
  private final TableRegistry tables;
  private final MtrSource mtrs;
  private final ChangeBuffer changeBuffer;
  private final SpaceShrinker undoShrinker;
  private final Map<String, Integer> unreachable = new TreeMap<>();
  private final List<String> findings = new ArrayList<>();

  public EngineCheck(
      PageSource source,
      Dictionary dictionary,
      Transactions transactions,
      TableRegistry tables,
      MtrSource mtrs,
      ChangeBuffer changeBuffer,
      SpaceShrinker undoShrinker) {
    this.source = source;
    this.dictionary = dictionary;
    this.transactions = transactions;
    this.tables = tables;
    this.mtrs = mtrs;
    this.changeBuffer = changeBuffer;
    this.undoShrinker = undoShrinker;
  }

  public List<String> run() {
    return changeBuffer.paused(this::checkAll);
  }

  private List<String> checkAll() {
    runCheck("dictionary", this::dictionary);
    runCheck("change buffer", () -> findings.addAll(changeBuffer.checkLeaves()));
    runCheck("undo", () -> findings.addAll(transactions.segments().check()));
    runCheck(Tablespaces.path(Tablespaces.DICTIONARY), () -> pages(Tablespaces.DICTIONARY));
    runCheck(Tablespaces.path(Tablespaces.UNDO), () -> pages(Tablespaces.UNDO));
    CatalogView view = dictionary.load();
    for (StoredTable table : view.byId().values()) {
      String name = table.def().schema() + "." + table.def().name();
      runCheck(name, () -> pages(table.spaceId()));
      runCheck(
          name,
          () -> {
            TableCheck check = new TableCheck(tables.of(table).data(), transactions.table());
            List<String> found = check.run();
            findings.addAll(found);
            if (found.isEmpty()) {
              space(table.spaceId(), check.pages());
            }
          });
    }
    runCheck(Tablespaces.path(Tablespaces.UNDO), this::undoSpace);
    return findings;
  }

  /**
   * After {@link #run}: the number of pages per file that are neither used nor free. A crash leaked
   * them and they are not yet reclaimed, which is not damage.
   */
  public Map<String, Integer> unreachablePages() {
    return unreachable;
  }

  private void undoSpace() {
    NavigableSet<Integer> unlisted = transactions.segments().pages();
    undoShrinker
        .withheldPages()
        .filter(page -> !unlisted.add(page))
        .forEach(page -> findings.add("undo page " + page + " is in use and withheld"));
    space(Tablespaces.UNDO, unlisted);
  }

  private void space(int spaceId, NavigableSet<Integer> used) {
    SpaceMap map = SpaceMap.read(mtrs, spaceId);
    for (int page : used) {
      if (map.free().contains(page) || page >= map.highWater()) {
        findings.add(Tablespaces.path(spaceId) + " page " + page + " is in use and free");
        return;
      }
    }
    int lost = map.unreachable(used);
    if (lost > 0) {
      unreachable.put(Tablespaces.path(spaceId), lost);
      LOG.info("{}: {} leaked pages have not been reclaimed yet", Tablespaces.path(spaceId), lost);
    }
  }

  /** Records an exception as a finding, so that the remaining checks still run. */
  private void runCheck(String what, Runnable check) {
    try {
      check.run();
    } catch (EngineException e) {
      findings.add(what + ": " + e.getMessage());
    }
  }

  private void dictionary() {
    NavigableSet<Integer> used = new TreeSet<>();
    boolean valid = collect("dictionary", dictionary.tree().check(), used);
    valid &=
        changeBuffer.checkTree().map(tree -> collect("change buffer", tree, used)).orElse(true);
    if (valid) {
      space(Tablespaces.DICTIONARY, used);
    }
    dictionary.requireComplete();
    CatalogView view = dictionary.load();
    Set<Long> reachable = view.reachableIds();
    for (StoredTable table : view.byId().values()) {
      String name = table.def().schema() + "." + table.def().name();
      StoredTable named = view.table(table.def().schema(), table.def().name());
      if (PartitionName.of(table.def()) != null && !reachable.contains(table.id())) {
        findings.add("table " + table.id() + " is not a partition of " + name);
      } else if (!reachable.contains(table.id())) {
        findings.add("tables " + table.id() + " and " + named.id() + " are both named " + name);
      }
      Partitioning.tableIds(table.def()).stream()
          .filter(id -> !view.byId().containsKey(id))
          .forEach(id -> findings.add(name + ": table " + id + " of a partition is missing"));
    }
  }

  /** Adds the tree's findings and pages. Returns whether it is valid. */
  private boolean collect(String name, TreeCheck.Report tree, Set<Integer> used) {
    tree.findings().forEach(finding -> findings.add(name + ": " + finding));
    used.addAll(tree.pages());
    used.addAll(tree.overflowPages());
    return tree.valid();
  }

  /** Verifies the checksums of a file's pages. A page that was never written is all zeros. */
  private void pages(int spaceId) {
    String path = Tablespaces.path(spaceId);
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment page = arena.allocate(PageLayout.PAGE_BYTES, 4096);
      long count = source.tablespaces().of(spaceId).file().size() / PageLayout.PAGE_BYTES;
      for (long number = 0; number < count; number++) {
        String finding = null;
        // A read that overlaps a flush of the page can be torn, so retry.
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
          if (source.read(PageId.of(spaceId, (int) number), 0, Long.MAX_VALUE, page) == 0) {
            return; // The file has been truncated meanwhile.
          }
          finding = finding(page, spaceId, number);
          if (finding == null) {
            break;
          }
        }
        if (finding != null) {
          findings.add(path + " page " + number + ": " + finding);
        }
      }
    } catch (IOException | EngineException.StorageFailure e) {
      findings.add(path + " cannot be read: " + e.getMessage());
    }
  }

  private static String finding(MemorySegment page, int spaceId, long number) {
    byte[] bytes = page.toArray(ValueLayout.JAVA_BYTE);
    boolean zeros = true;
    for (byte b : bytes) {
      zeros &= b == 0;
    }
    if (zeros) {
      return null;
    }
    CRC32C crc = new CRC32C();
    crc.update(bytes, PageLayout.MAGIC, bytes.length - PageLayout.MAGIC);
    if (page.get(INT, PageLayout.CRC) != (int) crc.getValue()) {
      return "wrong checksum";
    }
    boolean own =
        page.get(INT, PageLayout.SPACE) == spaceId
            && page.get(INT, PageLayout.PAGE_NO) == (int) number;
    return own ? null : "wrong page id";
  }
}
