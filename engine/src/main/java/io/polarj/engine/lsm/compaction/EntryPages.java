package io.polarj.engine.lsm.compaction;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.TreeCheck;
import io.polarj.engine.lsm.extent.LsmHost;
import io.polarj.engine.lsm.extent.TreeLocation;
import io.polarj.engine.lsm.level.Manifest;
import io.polarj.engine.lsm.level.ManifestContent;
import io.polarj.engine.lsm.level.ManifestEntry;
import io.polarj.engine.lsm.level.Memtable;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageSet;
import java.util.Arrays;

/** Frees the pages of memtables and extents. */
record EntryPages(TreeLocation tree, LsmHost host) {
  /** Lists the entry's pages, runs {@code unlist} and then frees them. */
  void free(ManifestEntry entry, Runnable unlist) {
    if (!entry.state().isMemtable()) {
      unlist.run();
      host.freeData(tree.spaceId(), Arrays.stream(entry.pageNos()).boxed().toList());
      return;
    }
    BTree memtable = new Memtable(tree, entry.id(), entry.pageNos()[0]).tree();
    TreeCheck.Report report = memtable.check();
    unlist.run();
    // A damaged memtable may refer to pages of other structures.
    if (report.valid()) {
      host.freeNodes(tree.spaceId(), report.allPages().stream().mapToObj(PageId::pageNo).toList());
    }
    tree.latches().remove(memtable.indexId());
  }

  /** Frees a whole tree that the dictionary does not list. */
  void freeTree() {
    ManifestContent content = new Manifest(tree).read();
    host.freeNodes(tree.spaceId(), content.pageNos());
    PageSet extentPages = new PageSet();
    for (ManifestEntry entry : content.entries()) {
      if (entry.state().isMemtable()) {
        free(entry, () -> {});
      } else {
        Arrays.stream(entry.pageNos())
            .forEach(pageNo -> extentPages.add(PageId.of(tree.spaceId(), pageNo)));
      }
    }
    host.freeDataSoon(tree.spaceId(), extentPages);
  }
}
