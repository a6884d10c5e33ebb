package io.polarj.platform.disk;

import io.polarj.platform.linux.Syscall;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Creates host files and directories that only their owner can access, and makes them durable. */
public final class PrivateFiles {
  public static final FileAttribute<Set<PosixFilePermission>> FILE_MODE = mode("rw-------");
  public static final FileAttribute<Set<PosixFilePermission>> DIRECTORY_MODE = mode("rwx------");

  private PrivateFiles() {}

  private static FileAttribute<Set<PosixFilePermission>> mode(String permissions) {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
  }

  /** Sets the umask, which also covers the files that libraries and child processes create. */
  public static void restrictProcess() {
    Syscall.UMASK.call(0077);
  }

  /** Creates the directory and its missing parents. Existing ones keep their permissions. */
  public static Path createDirectories(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      Path parent = createDirectories(directory.toAbsolutePath().getParent());
      Files.createDirectories(directory, DIRECTORY_MODE);
      sync(parent);
    }
    return directory;
  }

  /** Creates or replaces the file atomically. */
  public static void write(Path file, String text) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(temporary);
    Files.writeString(Files.createFile(temporary, FILE_MODE), text);
    sync(temporary);
    rename(temporary, file);
  }

  /** Renames a file atomically within its directory. */
  public static void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    sync(to.toAbsolutePath().getParent());
  }

  /** Makes a file's content, or a directory's entries, durable. */
  public static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
