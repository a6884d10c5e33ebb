package io.polarj.bench.jmh;

import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.disk.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A primary engine in a temporary directory, which is deleted on close. */
final class LocalEngine implements AutoCloseable {
  private final Path directory;
  private final LocalFileSystem files;
  private final PrimaryEngine engine;

  LocalEngine() throws IOException {
    directory = Files.createTempDirectory("polarj-jmh");
    files = new LocalFileSystem(directory, false);
    engine = StoredDatabase.create(files, EngineConfig.defaults());
  }

  PrimaryEngine engine() {
    return engine;
  }

  @Override
  public void close() throws IOException {
    engine.close();
    files.close();
    Directories.delete(directory);
  }
}
