package io.polarj.pfs.nio;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.platform.disk.IoCallback;
import java.lang.foreign.MemorySegment;

/**
 * A directory opened as a read-only file, which libraries do to call {@code force} on it. Directory
 * entries are already durable. Reads fail as on Unix.
 */
record OpenDirectory(String path, FileStat stat) implements PolarFile {
  private PfsException isDirectory() {
    return new PfsException(Errno.EISDIR, path);
  }

  @Override
  public long size() {
    return stat.size();
  }

  @Override
  public int read(long offset, MemorySegment target) throws PfsException {
    throw isDirectory();
  }

  @Override
  public void write(long offset, MemorySegment source) throws PfsException {
    throw isDirectory();
  }

  @Override
  public void writeAsync(long offset, MemorySegment source, IoCallback done) {
    done.completed(isDirectory());
  }

  @Override
  public void readAsync(long offset, MemorySegment target, IoCallback done) {
    done.completed(isDirectory());
  }

  @Override
  public void allocate(long offset, long length) throws PfsException {
    throw isDirectory();
  }

  @Override
  public void truncate(long size) throws PfsException {
    throw isDirectory();
  }

  @Override
  public void sync() {
    // Directory entries are durable when the call that created them returns.
  }

  @Override
  public void close() {
    // Nothing to release.
  }
}
