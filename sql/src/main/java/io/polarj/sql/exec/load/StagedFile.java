package io.polarj.sql.exec.load;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.polarj.platform.disk.LocalSpace;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.session.CommandEffects;
import io.polarj.sql.session.FileExport;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * The file of INTO OUTFILE, which has a temporary name until it is complete. Each name is announced
 * before it exists, so a retry of the command can {@link #withdraw} both. Used by one thread.
 */
@NullMarked
public final class StagedFile implements AutoCloseable {
  private static final SecureRandom IDS = new SecureRandom();
  private static final int NANOS_PER_MILLI = 1_000_000;

  private final long id = IDS.nextLong();
  private final String name;
  private final CommandEffects effects;
  private final Path target;
  private final Path temporary;
  private final FileChannel channel;

  /** Begins a file that does not exist, in a directory that does. Other users cannot read it. */
  public StagedFile(ServerFiles files, String name, CommandEffects effects) {
    this.name = name;
    this.effects = effects;
    target = files.locate(name);
    temporary = temporary(target, id);
    try {
      if (identity(target).isPresent()) {
        throw SqlError.FILE_EXISTS.with(name);
      }
      effects.beforeExport(new FileExport(name, id, ""));
      channel =
          FileChannel.open(
              temporary,
              Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----")));
    } catch (IOException e) {
      throw SqlError.CANT_CREATE_FILE.with(name, e.toString());
    }
  }

  /** Unbuffered. The caller does not close it. */
  public OutputStream output() {
    return LocalSpace.claiming(temporary, Channels.newOutputStream(channel));
  }

  /** Gives the file its name, unless another has taken that meanwhile. */
  public void publish() throws IOException {
    channel.force(false);
    channel.close();
    // Inodes are reused, and the kernel's clock is coarse, so the time gets random low digits.
    Instant written = Files.getLastModifiedTime(temporary).toInstant();
    Files.setLastModifiedTime(
        temporary, FileTime.from(written.minusNanos(Math.floorMod(id, NANOS_PER_MILLI))));
    String identity =
        identity(temporary).orElseThrow(() -> new NoSuchFileException(temporary.toString()));
    effects.beforeExport(new FileExport(name, id, identity));
    try {
      link();
    } catch (FileAlreadyExistsException e) {
      throw SqlError.FILE_EXISTS.with(name);
    }
  }

  private void link() throws IOException {
    try {
      Files.createLink(target, temporary);
    } catch (FileAlreadyExistsException e) {
      throw e;
    } catch (FileSystemException _) {
      Files.move(temporary, target); // Without hard links, the check and the rename are two steps.
    }
  }

  @Override
  public void close() throws IOException {
    try (channel) {
      LocalSpace.delete(temporary);
    }
  }

  /** Removes what a lost attempt has left on this host. */
  public static void withdraw(ServerFiles files, FileExport export) throws IOException {
    Path target;
    try {
      target = files.locate(export.name());
    } catch (SqlException _) {
      return; // This host has no such directory.
    }
    // First, so that a replaced primary that is still running cannot publish the file afterwards.
    LocalSpace.delete(temporary(target, export.id()));
    if (identity(target).filter(export.identity()::equals).isPresent()) {
      LocalSpace.delete(target);
    }
  }

  private static Path temporary(Path target, long id) {
    return target.resolveSibling(".polarj-export-" + Long.toHexString(id));
  }

  /** Omits the device number, which differs between the hosts that share a directory. */
  private static Optional<String> identity(Path file) throws IOException {
    try {
      return Optional.of(
          new TreeMap<>(
                  Files.readAttributes(file, "unix:ino,size,lastModifiedTime", NOFOLLOW_LINKS))
              .toString());
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }
}
