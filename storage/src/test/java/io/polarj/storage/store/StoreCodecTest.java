package io.polarj.storage.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.net.Address;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.SnapshotName;
import io.polarj.storage.protocol.VolumeLabel;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Replica records in the current and earlier formats. */
class StoreCodecTest {
  private static final List<SnapshotName> NAMES =
      List.of(new SnapshotName(2, "monday", 1_700_000_000_000L), new SnapshotName(7, "", 5));

  private static ReplicaInfo info(List<SnapshotName> names) {
    return new ReplicaInfo(
        9,
        new ChunkId(4, 0),
        1 << 20,
        3,
        List.of(new GroupMember(1, new Address("h", 5))),
        new VolumeLabel("db", 3),
        6,
        8,
        2,
        names);
  }

  /** Encodes the record of {@link #info} in the given version. */
  private static MessageReader record(int version) {
    MessageWriter out = new MessageWriter();
    out.putLong(9).putLong(4).putInt(0).putLong(1 << 20).putLong(3).putInt(version << 16 | 1);
    out.putInt(1).putString("h").putInt(5);
    if (version >= 1) {
      out.putString("db").putInt(3).putLong(6);
    }
    if (version >= 2) {
      out.putLong(8).putInt(2);
    }
    return new MessageReader(out.toByteArray());
  }

  @Test
  void replicaKeepsTheNamesOfItsSnapshots() {
    MessageWriter out = new MessageWriter();
    StoreCodec.put(out, info(NAMES));
    MessageReader in = new MessageReader(out.toByteArray());
    assertThat(StoreCodec.replicaInfo(in)).isEqualTo(info(NAMES));
    assertThat(in.remaining()).isZero();
  }

  @Test
  void recordsOfEarlierReleasesAreRead() {
    assertThat(StoreCodec.replicaInfo(record(2))).isEqualTo(info(List.of()));
    assertThat(StoreCodec.replicaInfo(record(1))).isEqualTo(info(List.of()).detached());
    assertThat(StoreCodec.replicaInfo(record(0)).volume()).isEqualTo(VolumeLabel.UNKNOWN);
  }

  @Test
  void recordOfALaterReleaseIsRefused() {
    assertThatThrownBy(() -> StoreCodec.replicaInfo(record(4))).hasMessageContaining("version 4");
  }
}
