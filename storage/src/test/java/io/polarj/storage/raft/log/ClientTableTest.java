package io.polarj.storage.raft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.Hashes;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageWriter;
import io.polarj.storage.raft.RequestId;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientTableTest {
  private static EntryHeader write(long client, long sequence, long settledBelow, long epoch) {
    return new EntryHeader(
        1,
        1,
        1,
        EntryKind.WRITE,
        new RequestId(client, sequence, settledBelow),
        epoch,
        0,
        4096,
        0,
        0,
        0,
        1,
        0);
  }

  @Test
  void retryIsDoneAndSettledRequestIsStale() {
    ClientTable table = new ClientTable();
    table.fold(write(9, 1, 1, 1));
    table.fold(write(9, 3, 2, 1));
    assertThat(table.seen(new RequestId(9, 3, 2))).isEqualTo(ClientTable.Seen.DONE);
    assertThat(table.seen(new RequestId(9, 1, 1))).isEqualTo(ClientTable.Seen.STALE);
    assertThat(table.seen(new RequestId(9, 2, 2))).isEqualTo(ClientTable.Seen.NEW);
  }

  @Test
  void encodedTableRoundTripsAndDamageIsDetected() {
    ClientTable table = new ClientTable();
    table.fold(write(9, 3, 2, 4));
    byte[] bytes = table.encode();
    ClientTable back = ClientTable.decode(bytes);
    assertThat(back.epoch()).isEqualTo(4);
    assertThat(back.seen(new RequestId(9, 3, 2))).isEqualTo(ClientTable.Seen.DONE);
    bytes[7] ^= 1;
    assertThatThrownBy(() -> ClientTable.decode(bytes))
        .isInstanceOf(MalformedMessageException.class);
  }

  /** A disk's checkpoint area allows less than 4 KiB of state per chunk. */
  @Test
  void tableStaysSmallWhileARequestOfTheClientIsPending() {
    ClientTable table = new ClientTable();
    for (int number = 2; number < 100_000; number++) {
      if (!ClientTable.tooFarAhead(new RequestId(9, number, 1))) {
        table.fold(write(9, number, 1, 1));
      }
    }
    byte[] bytes = table.encode();
    assertThat(bytes.length).isLessThan(2200);
    ClientTable back = ClientTable.decode(bytes);
    assertThat(back.seen(new RequestId(9, 1, 1))).isEqualTo(ClientTable.Seen.NEW);
    assertThat(back.seen(new RequestId(9, 2, 1))).isEqualTo(ClientTable.Seen.DONE);
    assertThat(back.seen(new RequestId(9, ClientTable.MAX_AHEAD, 1)))
        .isEqualTo(ClientTable.Seen.DONE);
  }

  @Test
  void olderFormatIsDecoded() {
    MessageWriter body = new MessageWriter();
    body.putByte(2).putLong(4).putInt(1).putLong(9).putLong(4).putLong(2);
    body.putInt(1).putLong(3);
    body.putInt(7).putInt(1).putInt(5); // the newest snapshot, and the only one
    byte[] bytes = body.toByteArray();
    MessageWriter whole = new MessageWriter();
    whole.putInt(Hashes.crc32c(bytes)).putRaw(bytes, 0, bytes.length);
    ClientTable table = ClientTable.decode(whole.toByteArray());
    assertThat(table.epoch()).isEqualTo(4);
    assertThat(table.seen(new RequestId(9, 2, 2))).isEqualTo(ClientTable.Seen.NEW);
    assertThat(table.seen(new RequestId(9, 3, 2))).isEqualTo(ClientTable.Seen.DONE);
    assertThat(table.snapshots()).isEqualTo(new SnapshotSet(7, List.of(5), 0));
    assertThat(ClientTable.decode(table.encode()).snapshots()).isEqualTo(table.snapshots());
  }

  @Test
  void restoredSnapshotIsEncoded() {
    SnapshotSet restored = new SnapshotSet(100_000, List.of(5, 6), 5);
    ClientTable back = ClientTable.decode(new ClientTable().encode(restored));
    assertThat(back.snapshots()).isEqualTo(restored);
  }
}
