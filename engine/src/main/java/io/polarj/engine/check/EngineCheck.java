package io.polarj.engine.check;

import io.polarj.engine.btree.TreeCheck;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.changebuffer.ChangeBuffer;
import io.polarj.engine.dictionary.CatalogView;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageSet;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.PartitionName;
import io.polarj.engine.space.SpaceMap;
import io.polarj.engine.space.SpaceShrinker;
import io.polarj.engine.table.TableCheck;
import io.polarj.engine.table.TableRegistry;
import io.polarj.engine.trx.Transactions;
import io.polarj.platform.progress.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the whole database: every page checksum, the dictionary, the undo streams, every tree,
 * and every index against its table. The result lists the findings and is empty if there are none.
 * Tables must not change meanwhile. Records of open transactions are skipped.
 */
public final class EngineCheck {
  private static final Logger LOG = LoggerFactory.getLogger(EngineCheck.class);

  /** The pages that one table's check reads ahead. */
  private static final int PREFETCH_PAGES = 256;

  /** An LSM tree is read by extent, in key order, and for its page checksums. */
  private static final int LSM_PASSES = 3;

  private final Kernel kernel;
  private final Dictionary dictionary;
  private final Transactions transactions;
  private final TableRegistry tables;
  private final ChangeBuffer changeBuffer;
  private final SpaceShrinker undoShrinker;
  private final Map<String, Integer> unreachable = new ConcurrentSkipListMap<>();
  private final List<String> findings = new ArrayList<>();

  public EngineCheck(
      Kernel kernel,
      Dictionary dictionary,
      Transactions transactions,
      TableRegistry tables,
      ChangeBuffer changeBuffer,
      SpaceShrinker undoShrinker) {
    this.kernel = kernel;
    this.dictionary = dictionary;
    this.transactions = transactions;
    this.tables = tables;
    this.changeBuffer = changeBuffer;
    this.undoShrinker = undoShrinker;
  }

  public List<String> run(Progress progress) {
    return changeBuffer.paused(() -> checkAll(progress));
  }

  private List<String> checkAll(Progress progress) {
    runCheck("dictionary", findings, this::dictionary);
    runCheck("change buffer", findings, () -> findings.addAll(changeBuffer.checkLeaves()));
    runCheck("undo", findings, () -> findings.addAll(transactions.segments().check()));
    List<Supplier<List<String>>> checks = new ArrayList<>();
    for (int spaceId : List.of(Tablespaces.DICTIONARY, Tablespaces.UNDO)) {
      Progress.Part part = progress.part(fileBytes(spaceId));
      checks.add(() -> systemFile(spaceId, part));
    }
    for (StoredTable table : dictionary.load().byId().values()) {
      Progress.Part part =
          progress.part(fileBytes(table.spaceId()) * (isLsm(table) ? LSM_PASSES : 1));
      checks.add(() -> table(table, part));
    }
    runConcurrently(checks);
    runCheck(Tablespaces.path(Tablespaces.UNDO), findings, this::undoSpace);
    return findings;
  }

  private void runConcurrently(List<Supplier<List<String>>> checks) {
    int threads =
        Math.clamp(
            kernel.pool().prefetchLimit() / PREFETCH_PAGES,
            1,
            Runtime.getRuntime().availableProcessors());
    try (ExecutorService workers =
        Executors.newFixedThreadPool(threads, Thread.ofPlatform().name("check-", 0).factory())) {
      List<CompletableFuture<List<String>>> results =
          checks.stream().map(check -> CompletableFuture.supplyAsync(check, workers)).toList();
      results.forEach(result -> findings.addAll(result.join()));
    }
  }

  private long fileBytes(int spaceId) {
    try {
      return kernel.pages().tablespaces().of(spaceId).file().size();
    } catch (IOException | EngineException e) {
      return 0; // The check of its pages reports the error.
    }
  }

  private static boolean isLsm(StoredTable table) {
    return IndexStructure.of(table.def()) == IndexStructure.LSM;
  }

  private List<String> systemFile(int spaceId, Progress.Part progress) {
    List<String> found =
        new StoredPageCheck(kernel.pages(), spaceId).run(_ -> true, progress::advance);
    progress.finish();
    return found;
  }

  /**
   * The pool verifies each page that it loads. Only the pages that are cached already, and those
   * that the trees and the free list do not reach, need a read of their own.
   */
  private List<String> table(StoredTable table, Progress.Part progress) {
    StoredPageCheck stored = new StoredPageCheck(kernel.pages(), table.spaceId());
    List<String> found = new ArrayList<>(stored.run(kernel.pool()::isCached, _ -> {}));
    PageSet loaded = new PageSet();
    runCheck(
        table.def().schema() + "." + table.def().name(),
        found,
        () -> {
          TableCheck check =
              new TableCheck(tables.of(table).data(), transactions.table(), progress::advance);
          found.addAll(check.run());
          if (found.isEmpty()) {
            loaded.addAll(space(table.spaceId(), check.pages(), found).free());
            if (!isLsm(table)) {
              loaded.addAll(check.pages());
            }
          }
        });
    found.addAll(stored.run(pageId -> !loaded.contains(pageId), progress::advance));
    progress.finish();
    return found;
  }

  /**
   * After {@link #run}: the number of pages per file that are neither used nor free. A crash leaked
   * them and they are not yet reclaimed, which is not damage.
   */
  public Map<String, Integer> unreachablePages() {
    return unreachable;
  }

  private void undoSpace() {
    PageSet unlisted = transactions.segments().pages();
    undoShrinker
        .withheldPages()
        .filter(page -> !unlisted.add(PageId.of(Tablespaces.UNDO, page)))
        .forEach(page -> findings.add("undo page " + page + " is in use and withheld"));
    space(Tablespaces.UNDO, unlisted, findings);
  }

  private SpaceMap space(int spaceId, PageSet used, List<String> found) {
    SpaceMap map = SpaceMap.read(kernel, spaceId);
    OptionalLong unallocated = used.stream().filter(pageId -> !map.isAllocated(pageId)).findFirst();
    map.detached().stream()
        .filter(pageId -> used.contains(pageId) || !map.isAllocated(pageId))
        .forEach(
            pageId -> found.add(StoredPageCheck.name(pageId) + " is wrongly listed as detached"));
    long lost = map.unreachable(used);
    if (unallocated.isPresent()) {
      found.add(StoredPageCheck.name(unallocated.getAsLong()) + " is in use and free");
    } else if (lost > 0) {
      unreachable.put(Tablespaces.path(spaceId), Math.clamp(lost, 0, Integer.MAX_VALUE));
      LOG.info("{}: {} leaked pages have not been reclaimed yet", Tablespaces.path(spaceId), lost);
    }
    return map;
  }

  /** Records an exception as a finding, so that the remaining checks still run. */
  private static void runCheck(String what, List<String> findings, Runnable check) {
    try {
      check.run();
    } catch (EngineException e) {
      findings.add(what + ": " + e.getMessage());
    }
  }

  private void dictionary() {
    PageSet used = new PageSet();
    boolean valid = collect("dictionary", dictionary.tree().check(), used);
    valid &=
        changeBuffer.checkTree().map(tree -> collect("change buffer", tree, used)).orElse(true);
    if (valid) {
      space(Tablespaces.DICTIONARY, used, findings);
    }
    dictionary.requireComplete();
    CatalogView view = dictionary.load();
    for (StoredTable table : view.byId().values()) {
      String name = table.def().schema() + "." + table.def().name();
      StoredTable named = view.table(table.def().schema(), table.def().name());
      if (PartitionName.of(table.def()) != null && view.unreachableIds().contains(table.id())) {
        findings.add("table " + table.id() + " is not a partition of " + name);
      } else if (view.unreachableIds().contains(table.id())) {
        findings.add("tables " + table.id() + " and " + named.id() + " are both named " + name);
      }
      table.withLeafIds().stream()
          .filter(id -> !view.byId().containsKey(id))
          .forEach(id -> findings.add(name + ": table " + id + " of a partition is missing"));
    }
    dictionary
        .wronglyIndexed(view)
        .forEach(id -> findings.add("dictionary: the index of names is wrong for table " + id));
  }

  /** Adds the tree's findings and pages. Returns whether it is valid. */
  private boolean collect(String name, TreeCheck.Report tree, PageSet used) {
    tree.findings().forEach(finding -> findings.add(name + ": " + finding));
    used.addAll(tree.pages());
    used.addAll(tree.overflowPages());
    return tree.valid();
  }
}
