package io.polarj.engine.binlog;

import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.api.BinlogFile;
import io.polarj.engine.api.EventReader;
import io.polarj.engine.api.StoredEvent;
import io.polarj.engine.error.EngineException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/** Verifies the binary log: its trees, the position and checksum of each event, and the GTIDs. */
final class BinlogCheck {
  private final LongFunction<FileTree> trees;
  private final List<String> findings = new ArrayList<>();

  BinlogCheck(LongFunction<FileTree> trees) {
    this.trees = trees;
  }

  List<String> run(List<StoredFile> files) {
    BinlogFile previous = null;
    for (StoredFile stored : files) {
      BinlogFile file = stored.file();
      if (previous != null && !(previous.closed() && previous.executed().equals(file.previous()))) {
        findings.add(file.name() + " does not continue " + previous.name());
      }
      try {
        FileTree tree = trees.apply(file.id());
        tree.check().findings().forEach(finding -> findings.add(file.name() + ": " + finding));
        checkEvents(file, tree);
      } catch (EngineException e) {
        findings.add(file.name() + ": " + e.getMessage());
      }
      previous = file;
    }
    return findings;
  }

  private static void checkEvents(BinlogFile file, FileTree tree) {
    EventReader events = new EventReader(file, BinlogFile.FIRST_EVENT, tree::read);
    long transaction = file.firstTransaction() - 1;
    for (StoredEvent event = events.next(); event != null; event = events.next()) {
      if (event.type() == BinlogEvent.GTID && event.transaction() != ++transaction) {
        throw new EngineException.Corruption("transaction " + transaction + " is missing");
      }
    }
    if (transaction != file.lastTransaction()) {
      throw new EngineException.Corruption("the file ends with transaction " + transaction);
    }
  }
}
