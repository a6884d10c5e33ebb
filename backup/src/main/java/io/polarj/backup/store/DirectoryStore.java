package io.polarj.backup.store;

import io.polarj.platform.disk.LocalSpace;
import io.polarj.platform.disk.NoSpaceException;
import io.polarj.platform.disk.PrivateFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Stores each object as a file that only its owner can read. */
record DirectoryStore(Path root) implements ObjectStore {
  /** How long one request may take before the mount counts as hung. */
  static final Duration DEADLINE = Duration.ofMinutes(2);

  private static final String PARTIAL = ".polarj-partial/";

  /** Locks and registrations are smaller. Pruning needs them in order to free space. */
  private static final int MAX_RECORD_BYTES = 4096;

  /**
   * The second check notices a mount that went away during the write, which may then have reached
   * the directory below the mount point.
   */
  @Override
  public void put(String key, byte[] content) throws IOException {
    if (key.equals(MARKER)) {
      write(key, content);
      return;
    }
    requireMarker();
    write(key, content);
    requireMarker();
  }

  private void requireMarker() throws MissingTargetException {
    if (Files.notExists(root.resolve(MARKER))) {
      throw new MissingTargetException(location());
    }
  }

  private void write(String key, byte[] content) throws IOException {
    Path file = root.resolve(key);
    try {
      if (key.equals(MARKER)) {
        PrivateFiles.createDirectories(root);
      }
      createBelowRoot(file.getParent());
      createBelowRoot(root.resolve(PARTIAL));
      LocalSpace.claim(
          root,
          content.length,
          content.length <= MAX_RECORD_BYTES ? LocalSpace.Use.RECORDS : LocalSpace.Use.BULK);
      long replacedBytes = file.toFile().length();
      Path partial = Files.createTempFile(root.resolve(PARTIAL), null, null);
      try {
        Files.write(partial, content);
        PrivateFiles.sync(partial);
        PrivateFiles.rename(partial, file);
        LocalSpace.release(root, replacedBytes);
      } finally {
        LocalSpace.delete(partial);
      }
    } catch (NoSpaceException e) {
      throw e;
    } catch (IOException e) {
      throw new IOException(
          "cannot write %s (%s); check the target's free space and permissions".formatted(file, e),
          e);
    }
  }

  /** Fails if the root is missing. */
  private void createBelowRoot(Path directory) throws IOException {
    if (directory.equals(root) || Files.isDirectory(directory)) {
      return;
    }
    createBelowRoot(directory.getParent());
    try {
      Files.createDirectory(directory, PrivateFiles.DIRECTORY_MODE);
    } catch (FileAlreadyExistsException e) {
      if (!Files.isDirectory(directory)) {
        throw e;
      }
    }
    PrivateFiles.sync(directory.getParent());
  }

  @Override
  public Optional<byte[]> get(String key) throws IOException {
    try {
      return Optional.of(Files.readAllBytes(root.resolve(key)));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException e) {
      throw new IOException("cannot read %s (%s)".formatted(root.resolve(key), e), e);
    }
  }

  @Override
  public void forEachKey(String prefix, Consumer<String> visitor) throws IOException {
    if (Files.notExists(root.resolve(prefix))) {
      requireMarker(); // A lost mount must not pass for an empty listing.
      return;
    }
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(root.resolve(prefix))) {
      for (Path entry : entries) {
        String key = prefix + entry.getFileName();
        if (Files.isDirectory(entry)) {
          forEachKey(key + "/", visitor);
        } else {
          visitor.accept(key);
        }
      }
    }
  }

  @Override
  public void delete(String key) throws IOException {
    Path file = root.resolve(key);
    if (LocalSpace.delete(file)) {
      PrivateFiles.sync(file.getParent());
    }
  }

  @Override
  public void removePartialWrites() throws IOException {
    for (String key : list(PARTIAL)) {
      delete(key);
    }
  }

  @Override
  public String location() {
    return root.toString();
  }
}
