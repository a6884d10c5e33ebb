package io.polarj.storage.raft.log;

import io.polarj.platform.Hashes;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.storage.raft.RequestId;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Tracks the committed requests, the highest fencing epoch and the volume snapshots (guarantees S6
 * and S7). Every replica folds committed entries into it in index order, and stores it in Raft
 * snapshots. Folding is idempotent. Clients of older epochs are dropped, since they are fenced.
 *
 * <p>The table is part of every checkpoint, whose size is fixed. It therefore tracks at most {@link
 * #MAX_AHEAD} requests per client, with one bit each.
 */
public final class ClientTable {
  /** How far a client's sequence number may run ahead of its oldest pending request. */
  public static final int MAX_AHEAD = 16_384;

  private static final int FORMAT = 4;

  /** The first format that records the last restored snapshot. */
  private static final int WITH_RESTORED = 4;

  /** The last format with eight bytes per committed request. Format 1 also lacks snapshots. */
  private static final int WITH_NUMBERS = 2;

  private final TreeMap<Long, Client> clients = new TreeMap<>();
  private long epoch;
  private SnapshotSet snapshots = SnapshotSet.NONE;

  private static final class Client {
    long epoch;
    long settledBelow;
    final TreeSet<Long> committed = new TreeSet<>();
  }

  public enum Seen {
    NEW,
    DONE,
    STALE
  }

  public long epoch() {
    return epoch;
  }

  public SnapshotSet snapshots() {
    return snapshots;
  }

  /** Whether the request must wait until the client's oldest pending request has finished. */
  public static boolean tooFarAhead(RequestId request) {
    return request.sequence() - Math.max(0, request.settledBelow()) >= MAX_AHEAD;
  }

  public Seen seen(RequestId request) {
    Client client = clients.get(request.client());
    if (client == null) {
      return Seen.NEW;
    }
    if (request.sequence() < client.settledBelow) {
      return Seen.STALE;
    }
    return client.committed.contains(request.sequence()) ? Seen.DONE : Seen.NEW;
  }

  void fold(EntryHeader entry) {
    if (entry.kind() == EntryKind.NOOP) {
      return;
    }
    snapshots = snapshots.after(entry);
    if (entry.epoch() > epoch) {
      epoch = entry.epoch();
      clients.values().removeIf(client -> client.epoch < epoch);
    }
    if (entry.kind().changesBytes() && entry.epoch() == epoch) {
      Client client = clients.computeIfAbsent(entry.request().client(), id -> new Client());
      client.epoch = Math.max(client.epoch, entry.epoch());
      client.settledBelow = Math.max(client.settledBelow, entry.request().settledBelow());
      if (entry.request().sequence() >= client.settledBelow) {
        client.committed.add(entry.request().sequence());
      }
      client.committed.headSet(client.settledBelow).clear();
    }
  }

  byte[] encode() {
    return encode(snapshots);
  }

  /** Encodes the table with the snapshot set of an earlier index. */
  public byte[] encode(SnapshotSet known) {
    MessageWriter out = new MessageWriter(64);
    out.putInt(0).putByte(FORMAT).putLong(epoch).putInt(clients.size());
    for (Map.Entry<Long, Client> entry : clients.entrySet()) {
      Client client = entry.getValue();
      out.putLong(entry.getKey()).putLong(client.epoch).putLong(client.settledBelow);
      BitSet committed = new BitSet();
      client.committed.forEach(number -> committed.set((int) (number - client.settledBelow)));
      long[] words = committed.toLongArray();
      out.putInt(words.length);
      for (long word : words) {
        out.putLong(word);
      }
    }
    known.encode(out);
    byte[] bytes = out.toByteArray();
    MessageWriter crc = new MessageWriter(4);
    crc.putInt(Hashes.crc32c(java.util.Arrays.copyOfRange(bytes, 4, bytes.length)));
    System.arraycopy(crc.array(), 0, bytes, 0, 4);
    return bytes;
  }

  /** Decodes the result of {@link #encode}. An empty array is an empty table. */
  public static ClientTable decode(byte[] bytes) {
    ClientTable table = new ClientTable();
    if (bytes.length == 0) {
      return table;
    }
    MessageReader in = new MessageReader(bytes);
    int crc = in.getInt();
    if (crc != Hashes.crc32c(java.util.Arrays.copyOfRange(bytes, 4, bytes.length))) {
      throw new MalformedMessageException("client table fails its checksum");
    }
    int format = in.getByte();
    if (format < 1 || format > FORMAT) {
      throw new MalformedMessageException("client table of unknown format " + format);
    }
    table.epoch = in.getLong();
    int count = in.getCount(28);
    for (int i = 0; i < count; i++) {
      Client client = new Client();
      table.clients.put(in.getLong(), client);
      client.epoch = in.getLong();
      client.settledBelow = in.getLong();
      long[] committed = new long[in.getCount(8)];
      for (int k = 0; k < committed.length; k++) {
        committed[k] = in.getLong();
      }
      if (format <= WITH_NUMBERS) {
        LongStream.of(committed).forEach(client.committed::add);
      } else {
        BitSet.valueOf(committed).stream()
            .forEach(bit -> client.committed.add(client.settledBelow + bit));
      }
    }
    if (format >= WITH_NUMBERS) {
      table.snapshots = SnapshotSet.decode(in, format >= WITH_RESTORED);
    }
    return table;
  }
}
