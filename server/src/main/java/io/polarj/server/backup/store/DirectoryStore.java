package io.polarj.server.backup.store;

import io.polarj.platform.disk.PrivateFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Stores each object as a file that only its owner can read. */
record DirectoryStore(Path root) implements ObjectStore {
  private static final String PARTIAL = ".polarj-partial/";

  @Override
  public void put(String key, byte[] content) throws IOException {
    Path file = root.resolve(key);
    try {
      PrivateFiles.createDirectories(file.getParent());
      Path partial =
          Files.createTempFile(PrivateFiles.createDirectories(root.resolve(PARTIAL)), null, null);
      try {
        Files.write(partial, content);
        PrivateFiles.sync(partial);
        PrivateFiles.rename(partial, file);
      } finally {
        Files.deleteIfExists(partial);
      }
    } catch (IOException e) {
      throw new IOException(
          "cannot write %s (%s); check the target's free space and permissions".formatted(file, e),
          e);
    }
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
  public List<String> list(String prefix) throws IOException {
    List<String> keys = new ArrayList<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(root.resolve(prefix))) {
      for (Path entry : entries) {
        String key = prefix + entry.getFileName();
        keys.addAll(Files.isDirectory(entry) ? list(key + "/") : List.of(key));
      }
    } catch (NoSuchFileException _) {
      return List.of();
    }
    return keys.stream().sorted().toList();
  }

  @Override
  public void delete(String key) throws IOException {
    Path file = root.resolve(key);
    if (Files.deleteIfExists(file)) {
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
