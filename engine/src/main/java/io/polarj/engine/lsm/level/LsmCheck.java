package io.polarj.engine.lsm.level;

import io.polarj.engine.btree.CheckListener;
import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.btree.IndexStore;
import io.polarj.engine.btree.TreeCheck;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lsm.block.Block;
import io.polarj.engine.lsm.block.BloomFilter;
import io.polarj.engine.lsm.block.ExtentIndex;
import io.polarj.engine.lsm.block.Keys;
import io.polarj.engine.lsm.block.Tombstone;
import io.polarj.engine.lsm.extent.Extent;
import io.polarj.engine.lsm.extent.SortedRun;
import io.polarj.engine.lsm.extent.TreeLocation;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Verifies an LSM tree and lists its pages: the manifest, the memtables, the order of each run, and
 * every block against its extent's description, index and filter. Used once.
 */
public final class LsmCheck {
  private static final int MAX_FINDINGS = 100;

  private final Levels levels;
  private final CheckListener listener;
  private final TreeLocation tree;
  private final List<String> findings = new ArrayList<>();
  private final PageSet pages = new PageSet();

  public LsmCheck(Levels levels, CheckListener listener) {
    this.listener = listener;
    this.levels = levels;
    this.tree = levels.location();
  }

  public TreeCheck.Report run() {
    long records = 0;
    try {
      Shape shape = new Shape(tree, levels.manifest().read(), null);
      shape.manifest().pageNos().forEach(this::claim);
      shape.manifest().entries().forEach(this::claimPages);
      shape.runs().forEach(this::checkRun);
      for (IndexCursor all = levels.scan(null, null, false, IndexStore.WHOLE);
          findings.isEmpty() && all.next(); ) {
        records++;
        byte[] key = all.key();
        byte[] value = all.value();
        listener.record(key, value);
        listener.advanced((long) key.length + value.length);
      }
    } catch (EngineException.Corruption e) {
      findings.add(e.getMessage());
    }
    return new TreeCheck.Report(List.copyOf(findings), pages, new PageSet(), 0, records, 0, 0);
  }

  private void claimPages(ManifestEntry entry) {
    if (entry.state().isMemtable()) {
      TreeCheck.Report report = new Memtable(tree, entry.id(), entry.pageNos()[0]).tree().check();
      report.findings().forEach(finding -> report("memtable " + entry.id() + ": " + finding));
      report.allPages().stream().mapToInt(PageId::pageNo).forEach(this::claim);
    } else {
      Arrays.stream(entry.pageNos()).forEach(this::claim);
    }
  }

  private void claim(int pageNo) {
    if (!pages.add(PageId.of(tree.spaceId(), pageNo))) {
      report("page " + pageNo + " is used twice");
    }
  }

  private void checkRun(SortedRun run) {
    Extent previous = null;
    for (Extent extent : run.extents()) {
      if (previous != null && Keys.compare(previous.lastKey(), extent.firstKey()) >= 0) {
        report("extents " + previous.id() + " and " + extent.id() + " of one run overlap");
      }
      try {
        if (extent.info().isCold()) {
          tree.cold().verify(extent.info().object());
        }
        defect(extent).ifPresent(defect -> report("extent " + extent.id() + " " + defect));
      } catch (EngineException.Corruption e) {
        findings.add(e.getMessage());
      }
      previous = extent;
    }
  }

  private Optional<String> defect(Extent extent) {
    ExtentIndex index = extent.index();
    byte[] previous = null;
    int tombstones = 0;
    for (int number = 0; number < index.blocks(); number++) {
      listener.advanced(extent.info().blockBytes() / index.blocks());
      Block block = new Block(extent.readBlock(number));
      for (int record = 0; record < block.count(); record++) {
        block.moveTo(record);
        byte[] key = block.key();
        if (previous == null
            ? !Arrays.equals(key, extent.firstKey())
            : Keys.compare(previous, key) >= 0) {
          return Optional.of("has a key out of order in block " + number);
        }
        if (!index.filter().mayContain(BloomFilter.hash(key))) {
          return Optional.of("has a key in block " + number + " that its filter lacks");
        }
        tombstones += Tombstone.is(block.value()) ? 1 : 0;
        previous = key;
      }
      if (!Arrays.equals(previous, index.lastKey(number))
          || block.count() != index.recordsBefore(number + 1) - index.recordsBefore(number)) {
        return Optional.of("has a wrong index entry for block " + number);
      }
    }
    boolean described =
        Arrays.equals(previous, extent.lastKey())
            && index.recordsBefore(index.blocks()) == extent.info().records()
            && tombstones == extent.info().tombstones();
    return described
        ? Optional.empty()
        : Optional.of("differs from its description in the manifest");
  }

  private void report(String what) {
    if (findings.size() < MAX_FINDINGS) {
      findings.add(tree.corrupt(what).getMessage());
    }
  }
}
