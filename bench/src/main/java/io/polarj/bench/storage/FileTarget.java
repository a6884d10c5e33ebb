package io.polarj.bench.storage;

import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.platform.disk.ExtendedOptions;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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

    void append(MemorySegment source) throws IOException;

    @Override
    void close() throws IOException;
  }

  /** Opens a file. If {@code writable}, a missing file is created. */
  OpenFile open(String path, boolean writable) throws IOException;

  void directory(String path) throws IOException;

  void create(String path) throws IOException;

  void rename(String from, String to) throws IOException;

  void unlink(String path) throws IOException;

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
          public void append(MemorySegment source) throws IOException {
            file.append(source);
          }

          @Override
          public void close() throws IOException {
            file.close();
          }
        };
      }

      @Override
      public void directory(String path) throws IOException {
        files.mkdir(path);
      }

      @Override
      public void create(String path) throws IOException {
        files.open(path, Set.of(OpenMode.WRITE, OpenMode.CREATE)).close();
      }

      @Override
      public void rename(String from, String to) throws IOException {
        files.rename(from, to);
      }

      @Override
      public void unlink(String path) throws IOException {
        files.unlink(path);
      }
    };
  }

  /**
   * A host directory. Set {@code synced} unless its mount caches nothing: files are then opened
   * with O_DIRECT, each write is followed by fdatasync, and each namespace change by an fsync of
   * the directory.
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

      private void syncParent(String path) throws IOException {
        if (synced) {
          try (FileChannel parent = FileChannel.open(at(path).getParent())) {
            parent.force(true);
          }
        }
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
        FileChannel end = writable ? channel(path, StandardOpenOption.APPEND) : null;
        return new OpenFile() {
          private void writeAll(FileChannel to, long offset, MemorySegment source)
              throws IOException {
            ByteBuffer bytes = source.asByteBuffer();
            while (bytes.hasRemaining()) {
              if (offset < 0) {
                to.write(bytes);
              } else {
                to.write(bytes, offset + bytes.position());
              }
            }
            if (synced) {
              to.force(false);
            }
          }

          @Override
          public void write(long offset, MemorySegment source) throws IOException {
            writeAll(file, offset, source);
          }

          @Override
          public void read(long offset, MemorySegment target) throws IOException {
            ByteBuffer bytes = target.asByteBuffer();
            while (bytes.hasRemaining() && file.read(bytes, offset + bytes.position()) > 0) {
              // Reads until the buffer is full or the file ends.
            }
          }

          @Override
          public void append(MemorySegment source) throws IOException {
            writeAll(end, -1, source);
          }

          @Override
          public void close() throws IOException {
            file.close();
            if (end != null) {
              end.close();
            }
          }
        };
      }

      @Override
      public void directory(String path) throws IOException {
        Files.createDirectory(at(path));
        syncParent(path);
      }

      @Override
      public void create(String path) throws IOException {
        Files.createFile(at(path));
        syncParent(path);
      }

      @Override
      public void rename(String from, String to) throws IOException {
        Files.move(at(from), at(to), StandardCopyOption.ATOMIC_MOVE);
        syncParent(to);
      }

      @Override
      public void unlink(String path) throws IOException {
        Files.delete(at(path));
        syncParent(path);
      }
    };
  }
}
