package io.polarj.engine.dictionary;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.Archiving;
import io.polarj.engine.schema.PartitionName;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.Recycled;
import io.polarj.engine.schema.TableExtension;
import io.polarj.engine.schema.TableStorage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The stored form of one class of {@link TableExtension}. A table row of format 3 ends with a u16
 * count of {u16 tag, u32 length, bytes}.
 */
record ExtensionFormat<T extends TableExtension>(
    int tag, Class<T> type, Writer<T> writer, Reader<T> reader) {

  /** Every known extension. A tag is never reused. */
  static final List<ExtensionFormat<?>> ALL =
      List.of(
          new ExtensionFormat<>(1, Partitioning.class, PartitionCodec::write, PartitionCodec::read),
          new ExtensionFormat<>(
              5, PartitionName.class, PartitionCodec::writeName, PartitionCodec::readName),
          new ExtensionFormat<>(2, TableStorage.class, StorageCodec::write, StorageCodec::read),
          new ExtensionFormat<>(
              20, Archiving.class, StorageCodec::writeArchiving, StorageCodec::readArchiving),
          new ExtensionFormat<>(21, Recycled.class, RecycledRows::write, RecycledRows::read),
          new ExtensionFormat<>(
              3, ColumnAttributes.class, ColumnAttributes::write, ColumnAttributes::read),
          new ExtensionFormat<>(
              4, IndexAttributes.class, IndexAttributes::write, IndexAttributes::read),
          new ExtensionFormat<>(
              22, VectorAttributes.class, VectorAttributes::write, VectorAttributes::read));

  interface Writer<T> {
    void write(DataOutputStream out, T extension) throws IOException;
  }

  interface Reader<T> {
    T read(DataInputStream in) throws IOException;
  }

  static void writeAll(
      DataOutputStream out, List<TableExtension> extensions, List<ExtensionFormat<?>> formats)
      throws IOException {
    out.writeShort(extensions.size());
    for (TableExtension extension : extensions) {
      formats.stream()
          .filter(format -> format.type.isInstance(extension))
          .findFirst()
          .orElseThrow(() -> new IllegalArgumentException("no format for " + extension.getClass()))
          .write(out, extension);
    }
  }

  private void write(DataOutputStream out, TableExtension extension) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    writer.write(new DataOutputStream(bytes), type.cast(extension));
    out.writeShort(tag);
    out.writeInt(bytes.size());
    bytes.writeTo(out);
  }

  /** Reads the rest of a table row, which may be empty. */
  static List<TableExtension> readAll(
      DataInputStream in, String table, List<ExtensionFormat<?>> formats) throws IOException {
    List<TableExtension> extensions = new ArrayList<>();
    for (int n = in.available() == 0 ? 0 : in.readUnsignedShort(); n > 0; n--) {
      int tag = in.readUnsignedShort();
      ExtensionFormat<?> format =
          formats.stream()
              .filter(known -> known.tag == tag)
              .findFirst()
              .orElseThrow(() -> unknown(table, tag));
      extensions.add(format.read(in));
    }
    return extensions;
  }

  private T read(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > in.available()) {
      throw new IOException("extension " + tag + " of " + length + " bytes");
    }
    DataInputStream body = new DataInputStream(new ByteArrayInputStream(in.readNBytes(length)));
    T extension = reader.read(body);
    if (body.available() > 0) {
      throw new IOException("extension " + tag + " has " + body.available() + " unknown bytes");
    }
    return extension;
  }

  private static EngineException unknown(String table, int tag) {
    return new EngineException.Corruption(
        "the definition of table %s has the unknown extension %d; open the database with the release that wrote it"
            .formatted(table, tag));
  }
}
