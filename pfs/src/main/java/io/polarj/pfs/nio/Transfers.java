package io.polarj.pfs.nio;

import io.polarj.pfs.file.Access;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.util.Set;

/** Copies and moves files within a volume and between volumes. */
final class Transfers {
  private static final int PIECE_BYTES = 1 << 20;

  private Transfers() {}

  static void copy(PolarPath source, PolarPath target, CopyOptions options) throws IOException {
    FileStat from = source.getFileSystem().stat(source, options.followLinks());
    if (from.access().isSpecial()) {
      throw new FileSystemException(
          source.toString(), null, "is a pipe or a socket, which cannot be copied");
    }
    FileStat to = target.getFileSystem().statOrNull(target, false);
    if (to != null) {
      if (same(source, from, target, to)) {
        return;
      }
      deleteTarget(target, options);
    }
    Access access = options.attributes() ? from.access() : from.access().ofCopy();
    if (from.directory()) {
      target
          .getFileSystem()
          .change(target, false, (fileSystem, name) -> fileSystem.mkdir(name, access));
    } else if (from.access().isLink()) {
      Files.createSymbolicLink(/* link= */ target, /* target= */ Files.readSymbolicLink(source));
    } else {
      copyBytes(source, target, access);
    }
    if (options.attributes()) {
      keepAccess(target, from.access());
      setModified(target, from);
    }
  }

  private static boolean same(PolarPath source, FileStat from, PolarPath target, FileStat to) {
    return source.getFileSystem() == target.getFileSystem() && from.inode() == to.inode();
  }

  private static void deleteTarget(PolarPath target, CopyOptions options) throws IOException {
    if (!options.replace()) {
      throw new FileAlreadyExistsException(target.toString());
    }
    Files.delete(target);
  }

  private static void copyBytes(PolarPath source, PolarPath target, Access access)
      throws IOException {
    String from = source.getFileSystem().resolve(source, true);
    String to = target.getFileSystem().resolve(target, false);
    try (PolarFile in =
            PosixErrors.of(
                source.toString(),
                () -> source.getFileSystem().mounted().open(from, Set.of(OpenMode.READ)));
        PolarFile out =
            PosixErrors.of(
                target.toString(),
                () ->
                    target
                        .getFileSystem()
                        .mounted()
                        .open(
                            to,
                            Set.of(
                                OpenMode.READ, OpenMode.WRITE, OpenMode.CREATE, OpenMode.EXCLUSIVE),
                            access))) {
      boolean done = false;
      try {
        PosixErrors.of(
            source.toString(),
            target.toString(),
            () -> {
              copyData(in, out);
              return null;
            });
        done = true;
      } finally {
        if (!done) {
          target.getFileSystem().mounted().unlink(to);
        }
      }
    }
  }

  private static void copyData(PolarFile in, PolarFile out) throws IOException {
    try (Arena arena = Arena.ofShared()) {
      MemorySegment piece = arena.allocate(PIECE_BYTES, 4096);
      for (long at = 0; ; ) {
        int bytes = in.read(at, piece);
        if (bytes == 0) {
          return;
        }
        out.write(at, piece.asSlice(0, bytes));
        at += bytes;
      }
    }
  }

  /**
   * Needed because a new link belongs to root, and a new file inherits the group of a setgid
   * directory.
   */
  private static void keepAccess(PolarPath target, Access access) throws IOException {
    PolarFileSystem fileSystem = target.getFileSystem();
    Access created = fileSystem.stat(target, false).access();
    if (created.isSet() && !created.equals(access)) {
      fileSystem.change(target, false, (files, name) -> files.setAccess(name, access));
    }
  }

  private static void setModified(PolarPath target, FileStat from) throws IOException {
    target
        .getFileSystem()
        .change(
            target,
            false,
            (fileSystem, name) -> fileSystem.setModified(name, from.modifiedMillis()));
  }

  static void move(PolarPath source, PolarPath target, CopyOptions options) throws IOException {
    if (source.getFileSystem() != target.getFileSystem()) {
      moveBetween(source, target, options);
      return;
    }
    if (!options.atomic()) {
      FileStat from = source.getFileSystem().stat(source, false);
      FileStat to = target.getFileSystem().statOrNull(target, false);
      if (to != null) {
        if (from.inode() == to.inode()) {
          return;
        }
        boolean renameReplaces = options.replace() && !from.directory() && !to.directory();
        if (!renameReplaces) {
          deleteTarget(target, options);
        }
      }
    }
    rename(source, target);
  }

  private static void rename(PolarPath source, PolarPath target) throws IOException {
    PolarFileSystem fileSystem = source.getFileSystem();
    String from = fileSystem.resolve(source, false);
    String to = fileSystem.resolve(target, false);
    PosixErrors.of(
        source.toString(),
        target.toString(),
        () -> {
          fileSystem.mounted().rename(from, to);
          return null;
        });
  }

  static void link(PolarPath link, PolarPath existing) throws IOException {
    PolarFileSystem fileSystem = existing.getFileSystem();
    if (link.getFileSystem() != fileSystem) {
      throw new FileSystemException(
          link.toString(), existing.toString(), "Invalid cross-device link");
    }
    String from = fileSystem.resolve(existing, false);
    String to = fileSystem.resolve(link, false);
    PosixErrors.of(
        link.toString(),
        existing.toString(),
        () -> {
          fileSystem.mounted().link(from, to);
          return null;
        });
  }

  /** Moves a file or an empty directory, as between two Unix file systems. */
  private static void moveBetween(PolarPath source, PolarPath target, CopyOptions options)
      throws IOException {
    if (options.atomic()) {
      throw new AtomicMoveNotSupportedException(
          source.toString(), target.toString(), "Invalid cross-device link");
    }
    FileStat from = source.getFileSystem().stat(source, false);
    if (from.directory()) {
      String name = source.getFileSystem().resolve(source, false);
      if (!source.getFileSystem().mounted().readdir(name).isEmpty()) {
        throw new DirectoryNotEmptyException(source.toString());
      }
    }
    copy(source, target, new CopyOptions(options.replace(), true, false, false));
    try {
      Files.delete(source);
    } catch (DirectoryNotEmptyException e) {
      Files.delete(target); // entries were added concurrently, so undo the move
      throw e;
    }
  }
}
