package io.polarj.backup;

import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.disk.Directories;
import io.polarj.platform.disk.IoCallback;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/** A volume in a directory, which can be copied at one instant while an engine writes to it. */
final class SnapshotVolume implements AutoCloseable {
  private final Path directory;
  private final FileSystem files;

  /** Creates an empty volume below the root. */
  SnapshotVolume(Path root) throws IOException {
    directory = Files.createTempDirectory(root, "volume");
    files = guard(FileSystem.class, new LocalFileSystem(directory, false));
  }

  FileSystem files() {
    return files;
  }

  synchronized SnapshotVolume snapshot() throws IOException {
    SnapshotVolume copy = new SnapshotVolume(directory.getParent());
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path path : paths.skip(1).toList()) {
        Files.copy(path, copy.directory.resolve(directory.relativize(path)));
      }
    }
    return copy;
  }

  /**
   * Cuts the unwritten pages off the data files. A small database consists mostly of them, and
   * hashing them would dominate a backup.
   */
  void trim() throws IOException {
    byte[] unwritten = new byte[PageLayout.PAGE_BYTES];
    for (BaseCopy.DataFile file : BaseCopy.list(files)) {
      Path path = Path.of(directory + Tablespaces.path(file.spaceId()));
      byte[] bytes = Files.readAllBytes(path);
      int end = bytes.length;
      while (end > unwritten.length
          && Arrays.equals(bytes, end - unwritten.length, end, unwritten, 0, unwritten.length)) {
        end -= unwritten.length;
      }
      Files.write(path, Arrays.copyOf(bytes, end));
    }
  }

  /** Runs every call under this volume's monitor, and therefore every write synchronously. */
  private <T> T guard(Class<T> type, T target) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("writeAsync")) {
            writeNow(
                (PolarFile) proxy,
                (long) arguments[0],
                (MemorySegment) arguments[1],
                (IoCallback) arguments[arguments.length - 1]);
            return null;
          }
          synchronized (this) {
            try {
              Object result = method.invoke(target, arguments);
              return result instanceof PolarFile file ? guard(PolarFile.class, file) : result;
            } catch (InvocationTargetException e) {
              throw e.getCause();
            }
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static void writeNow(PolarFile file, long offset, MemorySegment source, IoCallback done) {
    IOException error = null;
    try {
      file.write(offset, source);
    } catch (IOException e) {
      error = e;
    }
    done.completed(error);
  }

  @Override
  public void close() throws IOException {
    files.close();
    Directories.delete(directory);
  }
}
