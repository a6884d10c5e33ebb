package io.polarj.engine.dictionary;

import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.TableStorage;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/** The stored form of {@link TableStorage}: the name of the index structure. */
final class StorageCodec {
  private StorageCodec() {}

  static void write(DataOutputStream out, TableStorage storage) throws IOException {
    TableCodec.string(out, storage.structure().name());
  }

  static TableStorage read(DataInputStream in) throws IOException {
    return new TableStorage(IndexStructure.valueOf(TableCodec.string(in)));
  }
}
