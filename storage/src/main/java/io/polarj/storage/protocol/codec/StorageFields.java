package io.polarj.storage.protocol.codec;

import io.polarj.platform.net.Address;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.StorageLimits;
import io.polarj.storage.protocol.VolumeLabel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes the fields that several messages share. Decoding throws MalformedMessageException for a
 * value outside {@link StorageLimits}.
 */
final class StorageFields {
  private static final int MEMBER_MIN_BYTES = 12;

  private StorageFields() {}

  static void putLabel(MessageWriter out, VolumeLabel label) {
    putText(out, label.name());
    out.putInt(label.replicas());
  }

  static VolumeLabel label(MessageReader in) {
    byte[] name = payload(in, VolumeLabel.MAX_NAME_BYTES);
    return new VolumeLabel(new String(name, StandardCharsets.UTF_8), in.getInt());
  }

  static void putOrigin(MessageWriter out, CreateChunk.Origin origin) {
    out.putBoolean(origin.present());
    if (origin.present()) {
      putChunk(out, origin.chunk());
      out.putInt(origin.snapshot());
    }
  }

  static CreateChunk.Origin origin(MessageReader in) {
    return in.getBoolean()
        ? new CreateChunk.Origin(chunk(in), in.getInt())
        : CreateChunk.Origin.NONE;
  }

  static void putChunk(MessageWriter out, ChunkId chunk) {
    out.putLong(chunk.volume()).putInt(chunk.index());
  }

  static ChunkId chunk(MessageReader in) {
    return new ChunkId(in.getLong(), in.getInt());
  }

  static int newestSnapshot(MessageReader in) {
    int snapshot = in.getInt();
    if (snapshot < 0 || snapshot > StorageLimits.MAX_SNAPSHOT) {
      throw new MalformedMessageException("snapshot " + snapshot);
    }
    return snapshot;
  }

  static Status status(MessageReader in) {
    return require(Status.ofCode(in.getByte()), "status");
  }

  static void putAddress(MessageWriter out, Address address) {
    putText(out, address.host());
    out.putInt(address.port());
  }

  static Address address(MessageReader in) {
    return new Address(text(in), in.getInt());
  }

  static void putMembers(MessageWriter out, List<GroupMember> members) {
    out.putInt(members.size());
    for (GroupMember member : members) {
      out.putInt(member.node());
      putAddress(out, member.address());
    }
  }

  static List<GroupMember> members(MessageReader in, int max) {
    int count = limited(in.getCount(MEMBER_MIN_BYTES), max, "members");
    List<GroupMember> members = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      members.add(new GroupMember(in.getInt(), address(in)));
    }
    return members;
  }

  /**
   * Truncates a text that exceeds the limit, at a character boundary, since it is informational.
   */
  static void putText(MessageWriter out, String text) {
    String cut = text;
    while (cut.getBytes(StandardCharsets.UTF_8).length > StorageLimits.MAX_TEXT_BYTES) {
      cut = cut.substring(0, Math.min(cut.length() - 1, StorageLimits.MAX_TEXT_BYTES / 2));
    }
    out.putString(cut);
  }

  static String text(MessageReader in) {
    byte[] bytes = payload(in, StorageLimits.MAX_TEXT_BYTES);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  static byte[] payload(MessageReader in, int max) {
    return in.getRaw(limited(in.getInt(), max, "bytes"));
  }

  static int limited(int count, int max, String what) {
    if (count < 0 || count > max) {
      throw new MalformedMessageException(count + " " + what + ", at most " + max + " allowed");
    }
    return count;
  }

  static <T> T require(T value, String what) {
    if (value == null) {
      throw new MalformedMessageException("unknown " + what);
    }
    return value;
  }
}
