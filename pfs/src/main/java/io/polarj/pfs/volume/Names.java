package io.polarj.pfs.volume;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.file.Access;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.MetadataObject.Extent;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.journal.JournalWriter;
import io.polarj.pfs.volume.meta.BlockMap.Run;
import io.polarj.pfs.volume.meta.Change;
import io.polarj.pfs.volume.meta.InodeState;
import io.polarj.pfs.volume.meta.InodeState.Version;
import io.polarj.pfs.volume.meta.Namespace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Path resolution and directory operations on a mounted volume. */
final class Names {
  /** Brings the metadata up to date, as a read-only mount does when a name is not found. */
  interface Refresh {
    void run() throws IOException;
  }

  /** An open inode and the path by which it was opened. */
  record Opened(String path, InodeState inode) {}

  private final VolumeMetadata metadata;
  private final VolumeLayout layout;
  private final Refresh refresh;

  Names(VolumeMetadata metadata, VolumeLayout layout, Refresh refresh) {
    this.metadata = metadata;
    this.layout = layout;
    this.refresh = refresh;
  }

  // ---- lookup

  private static InodeState find(Namespace namespace, PathName path) throws PfsException {
    return find(namespace, path, path.names().size());
  }

  /** Resolves the first {@code steps} components of the path. */
  private static InodeState find(Namespace namespace, PathName path, int steps)
      throws PfsException {
    InodeState at = namespace.inode(path.from());
    if (at == null || at.version().isBeingFreed()) {
      throw new PfsException(Errno.ESTALE, path.text() + ": the inode no longer exists");
    }
    for (int i = 0; i < steps; i++) {
      if (!at.directory()) {
        throw new PfsException(Errno.ENOTDIR, path.text());
      }
      InodeState.Child child = namespace.child(at, path.names().get(i));
      at = child == null ? null : namespace.inode(child.inode());
      if (at == null) {
        return null;
      }
    }
    return at;
  }

  private static InodeState require(Namespace namespace, PathName path) throws PfsException {
    return required(find(namespace, path), path);
  }

  private static InodeState required(InodeState found, PathName path) throws PfsException {
    if (found == null) {
      throw new PfsException(Errno.ENOENT, path.text());
    }
    return found;
  }

  private static InodeState parentOf(Namespace namespace, PathName path) throws PfsException {
    if (path.isRoot()) {
      throw new PfsException(Errno.EBUSY, "/ is the root directory");
    }
    InodeState parent = required(find(namespace, path, path.names().size() - 1), path);
    if (!parent.directory()) {
      throw new PfsException(Errno.ENOTDIR, path.text());
    }
    return parent;
  }

  /**
   * Runs a lookup. Returns or fails only once the state that it saw is durable, since another
   * thread may just have changed it.
   */
  private <T> T lookUp(PathName name, VolumeMetadata.Lookup<T> lookup) throws IOException {
    metadata.checkOpen();
    if (metadata.isStale()) {
      refresh.run(); // fails rather than serving a stale tree
    }
    long[] newest = new long[1];
    try {
      return metadata.withReadLock(now -> {
        newest[0] = newestChange(now, name);
        return lookup.in(now);
      });
    } catch (PfsException e) {
      if (!metadata.readOnly() || e.errno() != Errno.ENOENT) {
        throw e;
      }
    } finally {
      metadata.awaitChange(newest[0]);
    }
    refresh.run();
    return metadata.withReadLock(lookup);
  }

  /** The newest transaction that changed the path's inode or a directory on the path. */
  private static long newestChange(Namespace namespace, PathName path) {
    long newest = 0;
    int step = 0;
    InodeState at = namespace.inode(path.from());
    while (at != null) {
      newest = Math.max(newest, at.changedBy());
      boolean leads = at.directory() && step < path.names().size();
      InodeState.Child next = leads ? namespace.child(at, path.names().get(step)) : null;
      at = next == null ? null : namespace.inode(next.inode());
      step++;
    }
    return newest;
  }

  FileStat stat(PathName name) throws IOException {
    return lookUp(name, now -> statOf(name.last(), require(now, name)));
  }

  /** Also adds a reference, which keeps a file that a rename replaces until it is forgotten. */
  FileStat statAndReference(PathName name) throws IOException {
    InodeState[] known = new InodeState[1];
    try {
      return lookUp(
          name,
          now -> {
            known[0] = require(now, name);
            known[0].known(1);
            return statOf(name.last(), known[0]);
          });
    } catch (IOException e) {
      if (known[0] != null) {
        metadata.dropReference(known[0], e);
      }
      throw e;
    }
  }

  private FileStat statOf(String name, InodeState inode) {
    return statOf(name, inode, inode.version());
  }

  FileStat statOf(String name, InodeState inode, Version version) {
    return new FileStat(
        name,
        inode.id(),
        inode.directory(),
        version.size(),
        version.map().blocks() * layout.blockBytes(),
        inode.modifiedMillis(),
        version.image().links(),
        version.image().access());
  }

  List<FileStat> list(PathName name) throws IOException {
    long[] newest = new long[1];
    List<FileStat> found =
        lookUp(
            name,
            now -> {
              InodeState directory = require(now, name);
              if (!directory.directory()) {
                throw new PfsException(Errno.ENOTDIR, name.text());
              }
              Map<String, InodeState.Child> children = now.children(directory);
              now.requireFiles(children.values().stream().map(InodeState.Child::inode));
              List<FileStat> entries = new ArrayList<>(children.size());
              for (Map.Entry<String, InodeState.Child> child : children.entrySet()) {
                InodeState inode = now.knownInode(child.getValue().inode());
                if (inode != null) {
                  entries.add(statOf(child.getKey(), inode));
                  newest[0] = Math.max(newest[0], inode.changedBy());
                }
              }
              return entries;
            });
    metadata.awaitChange(newest[0]);
    return found;
  }

  /** The locations of a file's bytes on the volume, in file order and without holes. */
  List<FileExtent> extents(PathName name) throws IOException {
    return lookUp(
        name,
        now -> {
          InodeState inode = require(now, name);
          if (inode.directory()) {
            throw new PfsException(Errno.EISDIR, name.text());
          }
          long block = layout.blockBytes();
          return inode.map().extents().stream()
              .map(extent ->
                  new FileExtent(
                      extent.fileBlock() * block,
                      layout.offsetOfBlock(extent.volumeBlock()),
                      extent.count() * block))
              .toList();
        });
  }

  // ---- opening

  Opened open(PathName name, Set<OpenMode> modes, Access created) throws IOException {
    return modes.contains(OpenMode.CREATE)
        ? openOrCreate(name, modes, created)
        : openExisting(name);
  }

  private Opened openExisting(PathName name) throws IOException {
    lookUp(name, now -> require(now, name)); // a read-only mount may have to catch up first
    return metadata.alter(now -> opened(name, require(now, name)));
  }

  private static Opened opened(PathName name, InodeState inode) throws PfsException {
    if (inode.directory()) {
      throw new PfsException(Errno.EISDIR, name.text());
    }
    inode.opened();
    return new Opened(name.text(), inode);
  }

  private Opened openOrCreate(PathName name, Set<OpenMode> modes, Access access)
      throws IOException {
    metadata.checkWritable(name.text()).index().growIfDue();
    Opened[] result = new Opened[1];
    VolumeMetadata.Mutation open =
        now -> {
          InodeState parent = parentOf(now, name);
          InodeState inode = find(now, name);
          if (inode != null) {
            if (modes.contains(OpenMode.EXCLUSIVE)) {
              throw new PfsException(Errno.EEXIST, name.text());
            }
            result[0] = opened(name, inode);
            return null;
          }
          Change change = new Change(now);
          long id = create(change, parent, name, false, access);
          JournalWriter.Ticket ticket = metadata.submit(change, List.of());
          result[0] = opened(name, now.inode(id));
          return ticket;
        };
    try {
      metadata.mutate(name.text(), open);
      return result[0];
    } catch (IOException e) {
      if (result[0] != null) {
        metadata.abandoned(result[0].inode(), e);
      }
      throw e;
    }
  }

  // ---- changes

  private long create(
      Change change, InodeState parent, PathName name, boolean directory, Access access) {
    long now = metadata.nowMillis();
    long id = change.createInode(directory, now, access.in(parent.access(), directory));
    change.addName(parent, name.last(), id, now);
    return id;
  }

  /** Creates a file atomically with its content. */
  void createWithContent(PathName name, byte[] content, Access access, DeviceIo io)
      throws IOException {
    if (content.length == 0 || content.length >= VolumeLayout.SECTOR) { // the kernel's limit
      throw new PfsException(Errno.ENAMETOOLONG, name.text() + ": " + content.length + " bytes");
    }
    Blocks blocks = metadata.checkWritable(name.text()).blocks();
    List<Run> runs = blocks.reserve(1);
    boolean[] taken = new boolean[1]; // the file owns the block, even if that is not durable yet
    try {
      int block = runs.getFirst().block();
      io.writeBytes(layout.offsetOfBlock(block), Arrays.copyOf(content, VolumeLayout.SECTOR));
      metadata.mutate(
          name.text(),
          now -> {
            if (name.isRoot() || find(now, name) != null) {
              throw new PfsException(Errno.EEXIST, name.text());
            }
            Change change = new Change(now);
            long millis = metadata.nowMillis();
            InodeState parent = parentOf(now, name);
            Access own = access.in(parent.access(), false);
            long id = change.createInode(millis, content.length, new Extent(0, block, 1), own);
            change.addName(parent, name.last(), id, millis);
            JournalWriter.Ticket ticket = metadata.submit(change, List.of());
            taken[0] = true;
            return ticket;
          });
    } finally {
      if (!taken[0]) {
        blocks.releaseRuns(runs);
      }
    }
  }

  void makeDirectory(PathName name, Access access) throws IOException {
    metadata.mutate(
        name.text(),
        now -> {
          if (name.isRoot() || find(now, name) != null) {
            throw new PfsException(Errno.EEXIST, name.text());
          }
          Change change = new Change(now);
          create(change, parentOf(now, name), name, true, access);
          return metadata.submit(change, List.of());
        });
  }

  void removeDirectory(PathName name) throws IOException {
    metadata.mutate(
        name.text(),
        now -> {
          InodeState parent = parentOf(now, name);
          InodeState directory = require(now, name);
          if (!directory.directory()) {
            throw new PfsException(Errno.ENOTDIR, name.text());
          }
          if (!now.children(directory).isEmpty()) {
            throw new PfsException(Errno.ENOTEMPTY, name.text());
          }
          Change change = new Change(now);
          change.removeName(parent, name.last(), metadata.nowMillis());
          change.removeInode(directory);
          return metadata.submit(change, List.of());
        });
  }

  void removeFile(PathName name) throws IOException {
    metadata.mutate(
        name.text(),
        now -> {
          InodeState parent = parentOf(now, name);
          InodeState inode = require(now, name);
          if (inode.directory()) {
            throw new PfsException(Errno.EISDIR, name.text());
          }
          Change change = new Change(now);
          change.removeName(parent, name.last(), metadata.nowMillis());
          return submitWithout(change, inode, false);
        });
  }

  /**
   * Submits a change that removes one link of a file. After its last link, the file is freed now or
   * when it is no longer in use.
   */
  private JournalWriter.Ticket submitWithout(Change change, InodeState inode, boolean used)
      throws PfsException {
    int left = inode.links() - 1;
    change.update(inode, inode.size(), inode.modifiedMillis(), left);
    JournalWriter.Ticket ticket = metadata.submit(change, List.of());
    return left > 0 || used || inode.opens() > 0 ? ticket : metadata.submitRemoval(inode);
  }

  /** The link count cannot overflow, because each link takes an object, and an int counts those. */
  void link(PathName existing, PathName name) throws IOException {
    metadata.mutate(
        name.text(),
        now -> {
          InodeState inode = require(now, existing);
          if (name.isRoot() || find(now, name) != null) {
            throw new PfsException(Errno.EEXIST, name.text());
          }
          if (inode.directory()) {
            throw new PfsException(
                Errno.EPERM, existing.text() + " is a directory and cannot have hard links");
          }
          Change change = new Change(now);
          change.update(inode, inode.size(), inode.modifiedMillis(), inode.links() + 1);
          change.addName(parentOf(now, name), name.last(), inode.id(), metadata.nowMillis());
          return metadata.submit(change, List.of());
        });
  }

  void rename(PathName source, PathName target, boolean replacing) throws IOException {
    metadata.mutate(
        source.text(),
        now -> {
          InodeState sourceParent = parentOf(now, source);
          InodeState moved = require(now, source);
          InodeState targetParent = parentOf(now, target);
          InodeState replaced = find(now, target);
          if (replaced != null && !replacing) {
            throw new PfsException(Errno.EEXIST, target.text());
          }
          if (moved == replaced) {
            return null;
          }
          if (now.isWithin(targetParent, moved)) {
            throw new PfsException(Errno.EINVAL, target.text() + " lies inside " + source.text());
          }
          checkReplaceable(now, moved, replaced, target.text());
          Change change = new Change(now);
          long millis = metadata.nowMillis();
          if (replaced != null) {
            change.removeName(targetParent, target.last(), millis);
            if (replaced.directory()) {
              change.removeInode(replaced);
            }
          }
          change.removeName(sourceParent, source.last(), millis);
          change.addName(targetParent, target.last(), moved.id(), millis);
          return replaced == null || replaced.directory()
              ? metadata.submit(change, List.of())
              : submitWithout(change, replaced, replaced.isKnown());
        });
  }

  private static void checkReplaceable(
      Namespace now, InodeState moved, InodeState replaced, String to) throws PfsException {
    if (replaced == null) {
      return;
    }
    if (replaced.directory() && !moved.directory()) {
      throw new PfsException(Errno.EISDIR, to);
    }
    if (!replaced.directory() && moved.directory()) {
      throw new PfsException(Errno.ENOTDIR, to);
    }
    if (replaced.directory() && !now.children(replaced).isEmpty()) {
      throw new PfsException(Errno.ENOTEMPTY, to);
    }
  }

  void setAccess(PathName name, Access access) throws IOException {
    metadata.mutate(
        name.text(),
        now -> {
          Change change = new Change(now);
          change.access(require(now, name), access);
          return metadata.submit(change, List.of());
        });
  }

  void written(PathName name, long atMillis) throws IOException {
    metadata.withReadLock(now -> {
      require(now, name).written(atMillis);
      return null;
    });
  }

  void setModified(PathName name, long modifiedMillis) throws IOException {
    metadata.mutate(
        name.text(),
        now -> {
          InodeState inode = require(now, name);
          Change change = new Change(now);
          change.update(inode, inode.size(), modifiedMillis, inode.links());
          return metadata.submit(change, List.of());
        });
  }
}
