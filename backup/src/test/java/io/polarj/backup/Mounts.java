package io.polarj.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.backup.cold.StoreAccess;
import io.polarj.backup.encryption.Encryption;
import io.polarj.backup.encryption.KeySource;
import io.polarj.backup.encryption.MasterKeys;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.Workers;
import io.polarj.backup.store.ObjectStore;
import io.polarj.backup.store.S3Settings;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.disk.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/** A cold store and two backup targets in directories that can disappear. Thread-safe. */
final class Mounts {
  /** Runs before each request of a command. */
  interface Fault {
    Fault NONE = () -> {};

    void beforeRequest() throws IOException;
  }

  /** Keeps the many small synchronous writes off the disk. */
  static final class InMemory implements TempDirFactory {
    private static final long MIN_FREE_BYTES = 1 << 30;

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context)
        throws IOException {
      Path memory = Path.of("/dev/shm");
      return Files.isWritable(memory)
              && Files.getFileStore(memory).getUsableSpace() > MIN_FREE_BYTES
          ? Files.createTempDirectory(memory, "polarj")
          : Files.createTempDirectory("polarj");
    }
  }

  final Path root;
  final String cold;
  final List<String> targets;
  private final Set<String> missing = new TreeSet<>();
  volatile Fault fault = Fault.NONE;
  volatile Encryption encryption = Encryption.OFF;

  Mounts(Path root) throws IOException {
    this.root = root;
    cold = Files.createDirectory(root.resolve("cold")).toString();
    targets =
        List.of(
            Files.createDirectory(root.resolve("a")).toString(),
            Files.createDirectory(root.resolve("b")).toString());
  }

  synchronized boolean isMissing(String location) {
    return missing.contains(location);
  }

  synchronized boolean anyMissing() {
    return !missing.isEmpty();
  }

  synchronized void unmount(String location) throws IOException {
    if (missing.add(location)) {
      Files.move(Path.of(location), Path.of(location + ".away"));
    }
  }

  synchronized void mountAll() throws IOException {
    for (String location : missing) {
      assertThat(Path.of(location)).as("a second store below the mount point").doesNotExist();
      Files.move(Path.of(location + ".away"), Path.of(location));
    }
    missing.clear();
  }

  /** Waits for a request that has read ahead, and may still run the fault. */
  synchronized void endFault() {
    fault = Fault.NONE;
  }

  /** Writes the key file. Stores that are opened from now on share no cache with earlier ones. */
  void useKeys(String... keys) throws IOException {
    Path file = root.resolve("key");
    PrivateFiles.write(file, String.join("\n", keys));
    encryption =
        new Encryption(
            Optional.of(new MasterKeys(new KeySource.FromFile(file), SystemClock.INSTANCE)),
            List.of());
  }

  StoreAccess access() {
    return new StoreAccess(Optional.of(cold), this::open);
  }

  Repository repository(String location) {
    return new Repository(open(location));
  }

  /** The action sees no faults, and other requests wait for it. */
  synchronized void ifMounted(String target, Workers.Task<Repository> action) throws IOException {
    Repository repository =
        new Repository(encryption.apply(ObjectStore.open(target, S3Settings.NONE, Duration.ZERO)));
    if (repository.exists()) {
      action.run(repository);
    }
  }

  /** The store as a command sees it: subject to the {@link #fault}. */
  ObjectStore open(String location) {
    return encryption.apply(withFaults(location));
  }

  private ObjectStore withFaults(String location) {
    ObjectStore store = ObjectStore.open(location, S3Settings.NONE, Duration.ZERO);
    return new ObjectStore() {
      @Override
      public void put(String key, byte[] content) throws IOException {
        synchronized (Mounts.this) {
          fault.beforeRequest();
          store.put(key, content);
        }
      }

      @Override
      public Optional<byte[]> get(String key) throws IOException {
        synchronized (Mounts.this) {
          fault.beforeRequest();
          return store.get(key);
        }
      }

      @Override
      public void forEachKey(String prefix, Consumer<String> visitor) throws IOException {
        synchronized (Mounts.this) {
          fault.beforeRequest();
          store.forEachKey(prefix, visitor);
        }
      }

      @Override
      public void delete(String key) throws IOException {
        synchronized (Mounts.this) {
          fault.beforeRequest();
          store.delete(key);
        }
      }

      @Override
      public String location() {
        return store.location();
      }
    };
  }
}
