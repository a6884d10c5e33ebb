package io.polarj.backup.repository;

import io.polarj.engine.replay.ControlFile;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The {@link KnownStores} on a volume. Thread-safe. */
final class KnownStoresFile implements KnownStores {
  private static final ControlFile FILE = new ControlFile("/stores", 1);
  private static final ControlFile HASHED_ARCHIVE = new ControlFile("/archive-target", 1);

  private final FileSystem volume;

  KnownStoresFile(FileSystem volume) {
    this.volume = volume;
  }

  @Override
  public synchronized List<KnownStore> all() throws IOException {
    List<KnownStore> stores = read();
    HASHED_ARCHIVE
        .read(volume)
        .ifPresent(
            in -> stores.add(KnownStore.of(in.getString(), KnownStore.Role.HASHED_ARCHIVE, "")));
    return stores;
  }

  @Override
  public synchronized void put(KnownStore store) throws IOException {
    List<KnownStore> stores = read();
    stores.removeIf(other -> other.location().equals(store.location()));
    stores.add(store);
    write(stores);
  }

  @Override
  public synchronized void remove(String location) throws IOException {
    List<KnownStore> stores = read();
    if (stores.removeIf(store -> store.location().equals(location))) {
      write(stores);
    }
  }

  private List<KnownStore> read() throws IOException {
    List<KnownStore> stores = new ArrayList<>();
    FILE.read(volume)
        .ifPresent(in -> {
          while (in.remaining() > 0) {
            stores.add(KnownStore.decode(in));
          }
        });
    return stores;
  }

  private void write(List<KnownStore> stores) throws IOException {
    MessageWriter out = new MessageWriter();
    stores.forEach(store -> store.encode(out));
    FILE.write(volume, out);
  }
}
