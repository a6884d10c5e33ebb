package io.polarj.polarctrl.instance;

import io.polarj.platform.Hashes;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The form of a record in PolarCtrl's stores, in messages and in the hosts' copies: Base64 of a
 * version byte, the fields in record order, and a CRC-32C.
 */
@NullMarked
public final class InstanceFormat {
  /** Version 1 lacks the time to wake. */
  private static final int BASIC_VERSION = 2;

  /** Appends {@code trusted}. It needs format level 0.7, so only a record that needs it has it. */
  private static final int VERSION = 3;

  private InstanceFormat() {}

  public static String encode(InstanceRecord record) {
    MessageWriter out = new MessageWriter();
    int version = record.spec().trusted() == trustedByName(record.name()) ? BASIC_VERSION : VERSION;
    out.putByte(version).putString(record.name()).putLong(record.id());
    out.putLong(record.revision()).putLong(record.generation()).putString(record.state().name());
    InstanceOrigin origin = record.origin();
    out.putString(origin.parent()).putLong(origin.parentVolume()).putInt(origin.snapshot());
    out.putLong(origin.family()).putLong(origin.sizeBytes()).putLong(origin.chunkBytes());
    out.putInt(origin.copies()).putLong(record.volume());
    InstanceSpec spec = record.spec();
    out.putInt(spec.hosts().size());
    spec.hosts().forEach(out::putString);
    out.putInt(spec.replicas()).putInt(spec.firstPort()).putInt(spec.ownPort());
    out.putBoolean(spec.deletionProtected()).putInt(spec.settings().size());
    spec.settings().forEach((key, value) -> out.putString(key).putString(value));
    out.putInt(record.deletedMinutes()).putInt(record.outcomes().size());
    record
        .outcomes()
        .forEach(
            (host, it) -> out.putString(host).putLong(it.generation()).putString(it.problem()));
    out.putLong(record.wakeMillis());
    if (version == VERSION) {
      out.putBoolean(spec.trusted());
    }
    out.putInt(Hashes.crc32c(out.toByteArray(), 0, out.length()));
    return Base64.getEncoder().encodeToString(out.toByteArray());
  }

  /** Throws {@code IllegalArgumentException} for a damaged record, or one of a later release. */
  public static InstanceRecord decode(String text) {
    byte[] bytes = Base64.getDecoder().decode(text);
    int length = bytes.length - Integer.BYTES;
    if (length < 1
        || new MessageReader(bytes, length, Integer.BYTES).getInt()
            != Hashes.crc32c(bytes, 0, length)) {
      throw new IllegalArgumentException("the record of an instance has a wrong checksum");
    }
    MessageReader in = new MessageReader(bytes, 0, length);
    int version = in.getByte();
    if (version < 1 || version > VERSION) {
      throw new IllegalArgumentException("the record of an instance needs a later release");
    }
    InstanceRecord record = basicFields(in, version);
    return record.withTrust(version == VERSION ? in.getBoolean() : trustedByName(record.name()));
  }

  /** Before version 3, exactly the branches were trusted. */
  private static boolean trustedByName(String name) {
    return name.startsWith("branch-");
  }

  private static InstanceRecord basicFields(MessageReader in, int version) {
    return new InstanceRecord(
        in.getString(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        InstanceState.valueOf(in.getString()),
        new InstanceOrigin(
            in.getString(),
            in.getLong(),
            in.getInt(),
            in.getLong(),
            in.getLong(),
            in.getLong(),
            in.getInt()),
        in.getLong(),
        new InstanceSpec(
            Stream.generate(in::getString).limit(in.getCount(Integer.BYTES)).toList(),
            in.getInt(),
            in.getInt(),
            in.getInt(),
            in.getBoolean(),
            map(in, in::getString)),
        in.getInt(),
        map(in, () -> new InstanceRecord.Outcome(in.getLong(), in.getString())),
        version == 1 ? InstanceRecord.NEVER : in.getLong());
  }

  private static <T> Map<String, T> map(MessageReader in, Supplier<T> value) {
    Map<String, T> map = new TreeMap<>();
    for (int left = in.getCount(Integer.BYTES); left > 0; left--) {
      map.put(in.getString(), value.get());
    }
    return map;
  }
}
