package io.polarj.server.admin;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Labels a command's temporary snapshot, and recognizes those of killed commands. The label names a
 * file in the data directory that the command keeps locked. Containers reuse pids and change their
 * host names, so neither can show whether a command still runs. Thread-safe.
 */
@NullMarked
public final class SnapshotOwner implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotOwner.class);
  private static final Pattern OWNER =
      Pattern.compile(".* by process \\d+ on (.*) \\(([0-9a-f]{8})\\)");

  /** This process must not open its own files again: closing any descriptor releases the lock. */
  private static final Set<String> OWN_TOKENS = ConcurrentHashMap.newKeySet();

  private final Path data;
  private final String host;
  private final String token = UUID.randomUUID().toString().substring(0, 8);
  private final FileChannel lock;

  public SnapshotOwner(Path data, String host) throws IOException {
    this.data = data;
    this.host = host;
    lock = FileChannel.open(file(token), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    file(token).toFile().deleteOnExit();
    lock.lock();
    OWN_TOKENS.add(token);
  }

  private Path file(String name) {
    return data.resolve("snapshot-" + name + ".lock");
  }

  public String label(String prefix) {
    return prefix
        + " by process "
        + ProcessHandle.current().pid()
        + " on "
        + host
        + " ("
        + token
        + ")";
  }

  /** False for a snapshot from another host, or from a release up to 0.3. */
  public boolean isLocal(String label) {
    return localToken(label).isPresent();
  }

  /** Whether the snapshot is local and its command has ended. Removes that command's file. */
  public boolean isAbandoned(String label) {
    return localToken(label)
        .filter(other -> !OWN_TOKENS.contains(other) && removeIfUnlocked(file(other)))
        .isPresent();
  }

  private Optional<String> localToken(String label) {
    return Optional.of(OWNER.matcher(label))
        .filter(owner -> owner.matches() && owner.group(1).equals(host))
        .map(owner -> owner.group(2));
  }

  private static synchronized boolean removeIfUnlocked(Path file) {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      if (channel.tryLock() == null) {
        return false;
      }
      Files.delete(file);
      return true;
    } catch (NoSuchFileException _) {
      return true;
    } catch (IOException e) {
      LOG.warn("cannot check {}; delete it if no other backup or check is running", file, e);
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    try (lock) {
      Files.deleteIfExists(file(token));
    } finally {
      OWN_TOKENS.remove(token);
    }
  }
}
