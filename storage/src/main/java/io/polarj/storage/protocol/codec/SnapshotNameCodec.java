package io.polarj.storage.protocol.codec;

import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.storage.protocol.SnapshotName;
import io.polarj.storage.protocol.StorageLimits;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes lists of {@link SnapshotName} for messages and disks: a count, then each one's fields.
 */
public final class SnapshotNameCodec {
  private static final int MIN_BYTES = 4 + 4 + 8;

  private SnapshotNameCodec() {}

  public static void put(MessageWriter out, List<SnapshotName> names) {
    out.putInt(names.size());
    for (SnapshotName one : names) {
      out.putInt(one.number()).putString(one.name()).putLong(one.createdMillis());
    }
  }

  /** Throws MalformedMessageException or IllegalArgumentException if the input is invalid. */
  public static List<SnapshotName> names(MessageReader in) {
    int count = in.getCount(MIN_BYTES);
    if (count > StorageLimits.MAX_SNAPSHOTS) {
      throw new MalformedMessageException(count + " snapshot names");
    }
    List<SnapshotName> names = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      names.add(new SnapshotName(in.getInt(), in.getString(), in.getLong()));
    }
    return names;
  }
}
