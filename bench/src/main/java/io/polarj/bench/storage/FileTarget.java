package io.polarj.bench.storage;

import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.platform.disk.ExtendedOptions;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;

/**
 * File operations behind one interface, so that the same benchmark runs on PolarFS, through FUSE
 * and on a local file system. Every operation is durable when it returns. Buffers and offsets must
 * be page-aligned. Thread-safe.
 */
interface FileTarget {
  /** An open file. */
  interface OpenFile extends AutoCloseable {
    void write(long offset, MemorySegment source) throws IOException;

    void read(long offset, MemorySegment target) throws IOException;

    @Override
    void close() throws IOException;
  }

  /** Opens a file. If {@code writable}, a missing file is created. */
  OpenFile open(String path, boolean writable) throws IOException;

  /** A volume mounted in this process. */
  static FileTarget library(FileSystem files) {
    return new FileTarget() {
      @Override
      public OpenFile open(String path, boolean writable) throws IOException {
        PolarFile file =
            files.open(
                path,
                writable
                    ? Set.of(OpenMode.READ, OpenMode.WRITE, OpenMode.CREATE)
                    : Set.of(OpenMode.READ));
        return new OpenFile() {
          @Override
          public void write(long offset, MemorySegment source) throws IOException {
            file.write(offset, source);
          }

          @Override
          public void read(long offset, MemorySegment target) throws IOException {
            file.read(offset, target);
          }

          @Override
          public void close() throws IOException {
            file.close();
          }
        };
      }
    };
  }

  /**
   * A host directory. Set {@code synced} unless its mount caches nothing: files are then opened
   * with O_DIRECT, and each write is followed by fdatasync.
   */
  static FileTarget directory(Path root, boolean synced) {
    return new FileTarget() {
      private Path at(String path) {
        return root.resolve(path.substring(1));
      }

      private FileChannel channel(String path, OpenOption... more) throws IOException {
        Set<OpenOption> options = new HashSet<>(Set.of(more));
        if (synced) {
          options.add(ExtendedOptions.DIRECT);
        }
        return FileChannel.open(at(path), options);
      }

      @Override
      public OpenFile open(String path, boolean writable) throws IOException {
        FileChannel file =
            writable
                ? channel(
                    path,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.CREATE)
                : channel(path, StandardOpenOption.READ);

        return new OpenFile() {

          @Override
          public void write(long offset, MemorySegment source) throws IOException {
            ByteBuffer bytes = source.asByteBuffer();
            while (bytes.hasRemaining()) {
              file.write(bytes, offset + bytes.position());
            }
            if (synced) {
              file.force(false);
            }
          }

          @Override
          public void read(long offset, MemorySegment target) throws IOException {
            ByteBuffer bytes = target.asByteBuffer();
            while (bytes.hasRemaining() && file.read(bytes, offset + bytes.position()) > 0) {
              // Reads until the buffer is full or the file ends.
            }
          }

          @Override
          public void close() throws IOException {
            file.close();
          }
        };
      }
    };
  }
}
