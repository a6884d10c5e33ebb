package io.polarj.pfs.nio;

import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The file locks of one mounted file system. Thread-safe.
 *
 * <p>A volume has one read-write mount in one process, so this table covers all writers that could
 * contend. As usual in Java, overlapping locks within a process are an error and never block.
 * Read-only mounts in other processes do not see these locks.
 */
final class LockTable {
  private final Map<Long, List<FileLock>> byInode = new HashMap<>();

  synchronized void add(long inode, FileLock lock) {
    List<FileLock> held = byInode.computeIfAbsent(inode, key -> new ArrayList<>());
    held.removeIf(
        other -> !other.isValid()); // a lock may have been added just after its channel closed
    for (FileLock other : held) {
      if (other.overlaps(lock.position(), lock.size())) {
        throw new OverlappingFileLockException();
      }
    }
    held.add(lock);
  }

  synchronized void remove(long inode, FileLock lock) {
    removeIf(inode, other -> other == lock);
  }

  /** Releases the locks of a closed channel. */
  synchronized void removeAll(long inode, Object channel) {
    removeIf(inode, lock -> lock.acquiredBy() == channel);
  }

  private void removeIf(long inode, Predicate<FileLock> gone) {
    List<FileLock> held = byInode.get(inode);
    if (held != null) {
      held.removeIf(gone);
      if (held.isEmpty()) {
        byInode.remove(inode);
      }
    }
  }
}
