package io.polarj.bench.storage;

import java.io.IOException;
import java.lang.foreign.MemorySegment;

/** Presents a range of a volume as a single file. Supports only reads and writes. */
abstract class BareVolume implements FileTarget, FileTarget.OpenFile {
  @Override
  public OpenFile open(String path, boolean writable) {
    return this;
  }

  @Override
  public void append(MemorySegment source) throws IOException {
    throw new IOException("a raw volume does not support append");
  }

  @Override
  public void directory(String path) throws IOException {
    throw noDirectories();
  }

  @Override
  public void create(String path) throws IOException {
    throw noDirectories();
  }

  @Override
  public void rename(String from, String to) throws IOException {
    throw noDirectories();
  }

  @Override
  public void unlink(String path) throws IOException {
    throw noDirectories();
  }

  private static IOException noDirectories() {
    return new IOException("a raw volume has no directories");
  }

  @Override
  public void close() {}
}
