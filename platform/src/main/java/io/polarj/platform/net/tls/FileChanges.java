package io.polarj.platform.net.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Notices that certificate files were replaced. Not thread-safe. */
public final class FileChanges {
  private final List<Path> files;
  private List<String> versions;

  public FileChanges(Path... files) {
    this.files = List.of(files);
    versions = versions();
  }

  /** Whether a file has changed since the previous call. */
  public boolean poll() {
    List<String> before = versions;
    versions = versions();
    return !versions.equals(before);
  }

  private List<String> versions() {
    return files.stream().map(FileChanges::version).toList();
  }

  /** The change time also moves with a chmod, and with a copy that preserves the file's times. */
  private static String version(Path file) {
    try {
      return Files.readAttributes(file, "unix:ctime,ino,size,mode").toString();
    } catch (IOException e) {
      return e.toString(); // Loading the file reports it.
    }
  }
}
