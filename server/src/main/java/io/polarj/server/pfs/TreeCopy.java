// Copies a file or a directory tree within or between java.nio file systems, on the host or on a
// volume. As with cp, -r copies symbolic links as links; without it they are followed. New files
// get the permissions of their source, and existing files keep their own. A partially copied file
// is removed; files copied before it remain. Not thread-safe.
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
  private static final int BUFFER_BYTES = 1 << 20;
  private static final int ALIGNMENT = 4096;
  private static final Set<OpenOption> NEW =
      Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
  private static final Set<OpenOption> REPLACING =
      Set.of(
          StandardOpenOption.WRITE,
          StandardOpenOption.CREATE,
          StandardOpenOption.TRUNCATE_EXISTING);

  /** The permissions that the owner needs to create files in a directory. */
  private static final Set<PosixFilePermission> OWNER_ACCESS =
      Set.of(
          PosixFilePermission.OWNER_READ,
          PosixFilePermission.OWNER_WRITE,
          PosixFilePermission.OWNER_EXECUTE);

  private final boolean recursive;
  private final boolean replace;
  private final CopyProgress progress;

  /** The pipes, sockets and devices that were skipped. */
  private final List<Path> skippedSpecialFiles = new ArrayList<>();

  /** Directories that have more permissions than their source until they are filled. */
  private final Set<Path> widened = new HashSet<>();

  private boolean skipsDamagedFiles;
  private int damagedFiles;
  private final ByteBuffer buffer =
      ByteBuffer.allocateDirect(BUFFER_BYTES + ALIGNMENT)
          .alignedSlice(ALIGNMENT)
          .limit(BUFFER_BYTES);

  /** With {@code replace}, existing files are overwritten. Otherwise they are an error. */
  TreeCopy(boolean recursive, boolean replace, CopyProgress progress) {
    this.recursive = recursive;
    this.replace = replace;
    this.progress = progress;
  }

  /** Skips damaged files in a tree, and reports their number at the end. */
  TreeCopy skippingDamagedFiles() {
    skipsDamagedFiles = true;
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

  /**
   * If {@code wanted} is an existing directory, the source is copied into it under its own name.
   */
  void copy(Path source, Path wanted) throws IOException {
    LinkOption[] links =
        recursive ? new LinkOption[] {LinkOption.NOFOLLOW_LINKS} : new LinkOption[0];
    BasicFileAttributes sourceAttributes =
        Files.readAttributes(source, BasicFileAttributes.class, links);
    Path from = source.toAbsolutePath().normalize();
    Path name = from.getFileName();
    Path to =
        (name != null && Files.isDirectory(wanted) ? wanted.resolve(name.toString()) : wanted)
            .toAbsolutePath()
            .normalize();
    if (sourceAttributes.isDirectory() && !recursive) {
      throw refused(source, "Is a directory; -r copies it with its contents");
    }
    if (sourceAttributes.isDirectory() && to.startsWith(from)) {
      throw refused(source, "a directory cannot be copied into itself, to " + to);
    }
    long[] bytes = new long[1];
    walk(
        from,
        (directory, _) -> {},
        (_, attributes) -> bytes[0] += attributes.isRegularFile() ? attributes.size() : 0,
        _ -> {});
    skippedSpecialFiles.clear();
    progress.begin(bytes[0]);
    walk(
        from,
        (directory, _) -> createDirectory(directory, below(to, from, directory)),
        (file, attributes) -> {
          if (skipsDamagedFiles && !file.equals(from) && damaged(file)) {
            damagedFiles++;
          } else {
            copyFile(file, attributes, below(to, from, file));
          }
        },
        directory -> restorePermissions(directory, below(to, from, directory)));
    progress.end();
    String damaged = damagedFiles == 0 ? "" : "all is copied but damaged files: " + damagedFiles;
    if (!skippedSpecialFiles.isEmpty()) {
      String others =
          skippedSpecialFiles.size() == 1
              ? ""
              : ", as are " + (skippedSpecialFiles.size() - 1) + " more";
      throw refused(
          skippedSpecialFiles.getFirst(),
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
        return true; // the mount has already reported the file and the cause
      }
      throw e;
    }
  }

  private void createDirectory(Path directory, Path target) throws IOException {
    if (Files.isDirectory(target)) {
      return;
    }
    if (!keepPermissions(directory, target)) {
      Files.createDirectory(target);
      return;
    }
    Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(directory);
    Set<PosixFilePermission> wide = EnumSet.copyOf(OWNER_ACCESS);
    wide.addAll(permissions);
    Files.createDirectory(target, PosixFilePermissions.asFileAttribute(wide));
    if (!permissions.containsAll(OWNER_ACCESS)) {
      widened.add(target);
    }
  }

  private void restorePermissions(Path directory, Path target) throws IOException {
    if (widened.remove(target)) {
      // Intersect with the current permissions, which the umask may have reduced.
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
      skippedSpecialFiles.add(file);
    } else {
      throw refused(file, "is neither a file nor a directory");
    }
  }

  private void copyLink(Path link, Path target) throws IOException {
    String linkTarget = Files.readSymbolicLink(link).toString();
    if (replace && !Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)) {
      Files.deleteIfExists(target);
    }
    try {
      Files.createSymbolicLink(target, target.getFileSystem().getPath(linkTarget));
    } catch (FileAlreadyExistsException e) {
      throw refused(target, replace ? "Is a directory" : "File exists; -f replaces it");
    }
  }

  private void copyContent(Path file, Path target) throws IOException {
    if (Files.exists(target)) {
      if (Files.isSameFile(file, target)) {
        throw refused(target, "is the same file as the source");
      }
    }
    try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ);
        FileChannel out =
            FileChannel.open(target, replace ? REPLACING : NEW, permissionsOf(file, target))) {
      copyBytes(file, in, target, out);
    } catch (FileAlreadyExistsException e) {
      throw refused(target, "File exists; -f replaces it");
    }
  }

  private void copyBytes(Path file, FileChannel in, Path target, FileChannel out)
      throws IOException {
    try {
      while (withFileName(file, () -> in.read(buffer.clear())) >= 0) {
        progress.copied(buffer.flip().remaining());
        while (buffer.hasRemaining()) {
          withFileName(target, () -> out.write(buffer));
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

  /** Adds the file name to a channel's error. */
  private static int withFileName(Path file, Transfer transfer) throws IOException {
    try {
      return transfer.run();
    } catch (IOException e) {
      String reason = e.getCause() instanceof PfsException known ? known.reason() : e.getMessage();
      FileSystemException named = refused(file, reason);
      named.initCause(e);
      throw named;
    }
  }

  private static FileSystemException refused(Path file, String reason) {
    return new FileSystemException(file.toString(), null, reason);
  }
}
