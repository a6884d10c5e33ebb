package io.polarj.backup;

import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/** Lets a test observe or replace the reads of a backup. */
final class SnapshotReads {
  private SnapshotReads() {}

  /** The storage of the files, whose pages come from the source. */
  static DatabaseStorage from(FileSystem files, PageBackup.Source source) {
    DatabaseStorage storage = DatabaseStorage.onVolume(files);
    InvocationHandler handler =
        (_, method, arguments) ->
            method.getName().equals("copyPages")
                ? source.read((long) arguments[0], (int) arguments[1])
                : method.invoke(storage, arguments);
    return (DatabaseStorage)
        Proxy.newProxyInstance(
            DatabaseStorage.class.getClassLoader(),
            new Class<?>[] {DatabaseStorage.class},
            handler);
  }
}
