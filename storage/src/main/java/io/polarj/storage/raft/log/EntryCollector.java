package io.polarj.storage.raft.log;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Collects requested entries from memory or from the log, as many as fit in one message. The
 * requester asks again for the rest.
 */
public final class EntryCollector {
  /** Payload bytes per message, which the last entry may exceed. The network allows twice this. */
  public static final int MAX_BYTES = 4 << 20;

  private final Journal journal;
  private final List<Long> wanted = new ArrayList<>();
  private final Consumer<LogEntry[]> done;
  private final LogEntry[] entries;
  private int missing;

  /**
   * Creates a collector.
   *
   * @param held indexes of entries that the journal holds
   */
  public EntryCollector(Journal journal, List<Long> held, Consumer<LogEntry[]> done) {
    this.journal = journal;
    long bytes = 0;
    for (long index : held) {
      if (bytes < MAX_BYTES) {
        bytes += journal.slot(index).header.payloadBytes();
        wanted.add(index);
      }
    }
    this.done = done;
    this.entries = new LogEntry[wanted.size()];
    this.missing = wanted.size();
  }

  /** If an entry is removed meanwhile, no reply is sent and the requester asks again. */
  public void start() {
    for (int i = 0; i < entries.length; i++) {
      int at = i;
      journal.read(
          wanted.get(i),
          entry -> {
            entries[at] = entry;
            if (--missing == 0) {
              done.accept(entries);
            }
          });
    }
  }
}
