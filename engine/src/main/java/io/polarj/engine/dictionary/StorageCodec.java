package io.polarj.engine.dictionary;

import io.polarj.engine.schema.Archiving;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.TableStorage;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * The stored forms of {@link TableStorage}, {name of the index structure, u8 cold}, and of {@link
 * Archiving}, {u32 hot partitions}.
 */
final class StorageCodec {
  private StorageCodec() {}

  static void write(DataOutputStream out, TableStorage storage) throws IOException {
    TableCodec.string(out, storage.structure().name());
    out.writeBoolean(storage.cold());
  }

  static TableStorage read(DataInputStream in) throws IOException {
    return new TableStorage(IndexStructure.valueOf(TableCodec.string(in)), in.readBoolean());
  }

  static void writeArchiving(DataOutputStream out, Archiving archiving) throws IOException {
    out.writeInt(archiving.hotPartitions());
  }

  static Archiving readArchiving(DataInputStream in) throws IOException {
    return new Archiving(in.readInt());
  }
}
