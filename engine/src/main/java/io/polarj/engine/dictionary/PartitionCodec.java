package io.polarj.engine.dictionary;

import static io.polarj.engine.dictionary.TableCodec.string;
import static io.polarj.engine.dictionary.TableCodec.strings;

import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.PartitionName;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.Partitioning.Method;
import io.polarj.engine.schema.Partitioning.Value;
import io.polarj.engine.schema.TableExtension;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The stored forms of {@link Partitioning} and {@link PartitionName}. */
final class PartitionCodec {
  private PartitionCodec() {}

  static void writeName(DataOutputStream out, PartitionName name) throws IOException {
    string(out, name.partition());
    string(out, name.subpartition());
  }

  static PartitionName readName(DataInputStream in) throws IOException {
    return new PartitionName(string(in), string(in));
  }

  static void write(DataOutputStream out, Partitioning partitioning) throws IOException {
    writeLevel(out, partitioning.method(), partitioning.partitions());
    out.writeBoolean(partitioning.submethod() != null);
    if (partitioning.submethod() != null) {
      writeLevel(out, partitioning.submethod(), partitioning.subpartitions());
    }
  }

  static Partitioning read(DataInputStream in) throws IOException {
    Method method = readMethod(in);
    List<Partition> partitions = readPartitions(in);
    return in.readBoolean()
        ? new Partitioning(method, partitions, readMethod(in), readPartitions(in))
        : new Partitioning(method, partitions, null, List.of());
  }

  private static void writeLevel(DataOutputStream out, Method method, List<Partition> partitions)
      throws IOException {
    string(out, method.kind().name());
    out.writeBoolean(method.linear());
    string(out, method.expression());
    strings(out, method.columns());
    out.writeBoolean(method.legacyHash());
    string(out, method.listing().name());
    out.writeShort(partitions.size());
    for (Partition partition : partitions) {
      string(out, partition.name());
      out.writeInt(partition.values().size());
      for (Value value : partition.values()) {
        strings(out, value.literals());
        string(out, value.key());
      }
      out.writeShort(partition.options().size());
      for (Map.Entry<String, String> option : new TreeMap<>(partition.options()).entrySet()) {
        string(out, option.getKey());
        string(out, option.getValue());
      }
      ExtensionFormat.writeAll(out, partition.extensions(), ExtensionFormat.ALL);
      out.writeLong(partition.tableId());
    }
  }

  private static Method readMethod(DataInputStream in) throws IOException {
    return new Method(
        Partitioning.Kind.valueOf(string(in)),
        in.readBoolean(),
        string(in),
        strings(in),
        in.readBoolean(),
        Partitioning.Listing.valueOf(string(in)));
  }

  private static List<Partition> readPartitions(DataInputStream in) throws IOException {
    List<Partition> partitions = new ArrayList<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      String name = string(in);
      List<Value> values = new ArrayList<>();
      for (int n = in.readInt(); n > 0; n--) {
        values.add(new Value(strings(in), string(in)));
      }
      Map<String, String> options = new HashMap<>();
      for (int n = in.readUnsignedShort(); n > 0; n--) {
        options.put(string(in), string(in));
      }
      List<TableExtension> extensions =
          ExtensionFormat.readAll(in, "partition " + name, ExtensionFormat.ALL);
      partitions.add(new Partition(name, values, options, extensions, in.readLong()));
    }
    return partitions;
  }
}
