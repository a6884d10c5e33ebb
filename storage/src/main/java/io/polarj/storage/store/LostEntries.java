package io.polarj.storage.store;

import io.polarj.storage.raft.log.EntryHeader;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Fetches the payloads of log entries that this disk has lost. */
@FunctionalInterface
public interface LostEntries {
  /**
   * Keeps trying to fetch the payload while it is wanted.
   *
   * @param found called at most once, with bytes that match the header's length and checksum
   */
  void fetch(EntryHeader header, BooleanSupplier wanted, Consumer<byte[]> found);
}
