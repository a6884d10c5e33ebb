// Copies a file, or a directory with all that is in it, from one java.nio file system to another or
// within one: the host's and that of a volume look alike from here. As with cp, -r copies symbolic
// links as links; without it what a link leads to is copied. What is made by the copy has the
// permissions of what it is copied from; what was there keeps its own. A file that could not be
// copied whole is removed again; what was copied before it stays. One thread.
package io.polarj.server.pfs;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

final class TreeCopy {
  private static final int PIECE_BYTES = 1 << 20;
  private static final int ALIGNMENT = 4096;
  private static final Set<OpenOption> NEW =
      Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
  private static final Set<OpenOption> REPLACING =
      Set.of(
          StandardOpenOption.WRITE,
          StandardOpenOption.CREATE,
          StandardOpenOption.TRUNCATE_EXISTING);

  /** What it takes to make files in a directory of one's own. */
  private static final Set<PosixFilePermission> FILLING =
      Set.of(
          PosixFilePermission.OWNER_READ,
          PosixFilePermission.OWNER_WRITE,
          PosixFilePermission.OWNER_EXECUTE);

  private final boolean recursive;
  private final boolean replace;
  private final CopyProgress progress;

  /** Pipes, sockets and devices met on the way. */
  private final List<Path> leftOut = new ArrayList<>();

  /** Directories made wider than what they are copied from, to be filled. */
  private final Set<Path> widened = new HashSet<>();

  private boolean passesOverDamage;
  private int passedOver;
  private final ByteBuffer piece =
      ByteBuffer.allocateDirect(PIECE_BYTES + ALIGNMENT).alignedSlice(ALIGNMENT).limit(PIECE_BYTES);

  /** {@code replace}: files that are there already; else they are refused. */
  TreeCopy(boolean recursive, boolean replace, CopyProgress progress) {
    this.recursive = recursive;
    this.replace = replace;
    this.progress = progress;
  }

  /** A damaged file in a tree does not end the copy; in the end it is said how many there were. */
  TreeCopy passingOverDamage() {
    passesOverDamage = true;
    return this;
  }

  @FunctionalInterface
  private interface Visit {
    void of(Path file, BasicFileAttributes attributes) throws IOException;
  }

  @FunctionalInterface
  private interface Leave {
    void of(Path directory) throws IOException;
  }

  /** {@code wanted}: a directory that is there takes the source in under its name. */
  void copy(Path source, Path wanted) throws IOException {
    LinkOption[] links =
        recursive ? new LinkOption[] {LinkOption.NOFOLLOW_LINKS} : new LinkOption[0];
    BasicFileAttributes what = Files.readAttributes(source, BasicFileAttributes.class, links);
    Path from = source.toAbsolutePath().normalize();
    Path name = from.getFileName();
    Path to =
        (name != null && Files.isDirectory(wanted) ? wanted.resolve(name.toString()) : wanted)
            .toAbsolutePath()
            .normalize();
    if (what.isDirectory() && !recursive) {
      throw refused(source, "Is a directory; -r copies it with what is in it");
    }
    if (what.isDirectory() && to.startsWith(from)) {
      throw refused(source, "a directory cannot be copied into itself, to " + to);
    }
    long[] bytes = new long[1];
    walk(
        from,
        (directory, _) -> {},
        (_, attributes) -> bytes[0] += attributes.isRegularFile() ? attributes.size() : 0,
        _ -> {});
    leftOut.clear();
    progress.begin(bytes[0]);
    walk(
        from,
        (directory, _) -> makeDirectory(directory, below(to, from, directory)),
        (file, attributes) -> {
          if (passesOverDamage && !file.equals(from) && damaged(file)) {
            passedOver++;
          } else {
            copyFile(file, attributes, below(to, from, file));
          }
        },
        directory -> narrow(directory, below(to, from, directory)));
    progress.end();
    String damaged = passedOver == 0 ? "" : "all is copied but damaged files: " + passedOver;
    if (!leftOut.isEmpty()) {
      String others = leftOut.size() == 1 ? "" : ", as are " + (leftOut.size() - 1) + " more";
      throw refused(
          leftOut.getFirst(),
          "is a pipe, a socket or a device"
              + others
              + ": left out; "
              + (damaged.isEmpty() ? "the rest is copied" : damaged));
    }
    if (!damaged.isEmpty()) {
      throw refused(source, damaged);
    }
  }

  private static Path below(Path to, Path from, Path file) {
    return file.equals(from) ? to : to.resolve(from.relativize(file).toString());
  }

  private void walk(Path from, Visit directories, Visit files, Leave left) throws IOException {
    Files.walkFileTree(
        from,
        recursive ? Set.of() : Set.of(FileVisitOption.FOLLOW_LINKS),
        Integer.MAX_VALUE,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
              throws IOException {
            directories.of(directory, attributes);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            files.of(file, attributes);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path directory, IOException failure)
              throws IOException {
            if (failure != null) {
              throw failure;
            }
            left.of(directory);
            return FileVisitResult.CONTINUE;
          }
        });
  }

  private static boolean damaged(Path file) throws IOException {
    try {
      FileChannel.open(file, StandardOpenOption.READ).close();
      return false;
    } catch (FileSystemException e) {
      if (e.getCause() instanceof PfsException known && known.errno() == Errno.EIO) {
        return true; // the mount has told which, and why
      }
      throw e;
    }
  }

  private void makeDirectory(Path directory, Path target) throws IOException {
    if (Files.isDirectory(target)) {
      return;
    }
    if (!keepPermissions(directory, target)) {
      Files.createDirectory(target);
      return;
    }
    Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(directory);
    Set<PosixFilePermission> wide = EnumSet.copyOf(FILLING);
    wide.addAll(permissions);
    Files.createDirectory(target, PosixFilePermissions.asFileAttribute(wide));
    if (!permissions.containsAll(FILLING)) {
      widened.add(target);
    }
  }

  private void narrow(Path directory, Path target) throws IOException {
    if (widened.remove(target)) {
      // what the target has is less than was asked for, by the umask
      Set<PosixFilePermission> permissions = new HashSet<>(Files.getPosixFilePermissions(target));
      permissions.retainAll(Files.getPosixFilePermissions(directory));
      Files.setPosixFilePermissions(target, permissions);
    }
  }

  private static boolean keepPermissions(Path... files) {
    return Stream.of(files)
        .allMatch(file -> file.getFileSystem().supportedFileAttributeViews().contains("posix"));
  }

  private static FileAttribute<?>[] permissionsOf(Path file, Path target) throws IOException {
    return keepPermissions(file, target)
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(Files.getPosixFilePermissions(file))
        }
        : new FileAttribute<?>[0];
  }

  private void copyFile(Path file, BasicFileAttributes attributes, Path target) throws IOException {
    if (attributes.isSymbolicLink()) {
      copyLink(file, target);
    } else if (attributes.isRegularFile()) {
      copyContent(file, target);
    } else if (recursive) {
      leftOut.add(file);
    } else {
      throw refused(file, "is neither a file nor a directory");
    }
  }

  private void copyLink(Path link, Path target) throws IOException {
    String leadsTo = Files.readSymbolicLink(link).toString();
    if (replace && !Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)) {
      Files.deleteIfExists(target);
    }
    try {
      Files.createSymbolicLink(target, target.getFileSystem().getPath(leadsTo));
    } catch (FileAlreadyExistsException e) {
      throw refused(target, replace ? "Is a directory" : "File exists; -f replaces it");
    }
  }

  private void copyContent(Path file, Path target) throws IOException {
    if (Files.exists(target)) {
      if (Files.isSameFile(file, target)) {
        throw refused(target, "is the file that it would be copied from");
      }
    }
    try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ);
        FileChannel out =
            FileChannel.open(target, replace ? REPLACING : NEW, permissionsOf(file, target))) {
      pour(file, in, target, out);
    } catch (FileAlreadyExistsException e) {
      throw refused(target, "File exists; -f replaces it");
    }
  }

  private void pour(Path file, FileChannel in, Path target, FileChannel out) throws IOException {
    try {
      while (naming(file, () -> in.read(piece.clear())) >= 0) {
        progress.copied(piece.flip().remaining());
        while (piece.hasRemaining()) {
          naming(target, () -> out.write(piece));
        }
      }
    } catch (IOException e) {
      try {
        Files.deleteIfExists(target);
      } catch (IOException left) {
        e.addSuppressed(left);
      }
      throw e;
    }
  }

  @FunctionalInterface
  private interface Transfer {
    int run() throws IOException;
  }

  /** Errors of channels do not say which file they are about. */
  private static int naming(Path file, Transfer transfer) throws IOException {
    try {
      return transfer.run();
    } catch (IOException e) {
      String reason = e.getCause() instanceof PfsException known ? known.reason() : e.getMessage();
      FileSystemException named = refused(file, reason);
      named.initCause(e);
      throw named;
    }
  }

  private static FileSystemException refused(Path file, String why) {
    return new FileSystemException(file.toString(), null, why);
  }
}
