package io.polarj.storage.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.MessageWriter;
import io.polarj.storage.raft.RequestId;
import io.polarj.storage.raft.WriteRequest;
import io.polarj.storage.raft.log.LogEntry;
import io.polarj.storage.raft.message.RaftCodec;
import io.polarj.storage.raft.message.RaftMessage;
import org.junit.jupiter.api.Test;

/** Messages stay below the network's limit of 8 MiB, however many large writes are in flight. */
class LargeEntriesTest {
  private static final int MAX_BYTES = 8 << 20;
  private static final int ENTRIES = 12;

  private final LoneReplica replica = new LoneReplica();

  @Test
  void leaderSplitsALargeBatchIntoSeveralMessages() {
    replica.lead();
    for (int i = 1; i <= ENTRIES; i++) {
      RequestId id = new RequestId(7, i, 1);
      replica.replica.write(new WriteRequest(id, 1, 0, large()), outcome -> {});
    }
    replica.loop.run();
    assertThat(replica.replica.status().committed()).isEqualTo(ENTRIES);
    allFit();
  }

  @Test
  void voterSuppliesAMergingLeaderInSeveralMessages() {
    replica.heartbeat(2, 1, 1, 0);
    long[] indices = new long[ENTRIES];
    for (int i = 1; i <= ENTRIES; i++) {
      LogEntry[] entry = {LoneReplica.write(i, 0, large())};
      indices[i - 1] = i;
      replica.deliver(
          new RaftMessage.Append(LoneReplica.GROUP, 2, 1, 1, ENTRIES, 0, new long[0], entry));
    }
    replica.heartbeat(3, 2, 0, 0);
    replica.deliver(new RaftMessage.Need(LoneReplica.GROUP, 3, 2, indices));
    assertThat(replica.sentMessages).hasAtLeastOneElementOfType(RaftMessage.Supply.class);
    allFit();
  }

  private static byte[] large() {
    return new byte[WriteRequest.MAX_BYTES];
  }

  private void allFit() {
    for (RaftMessage message : replica.sentMessages) {
      MessageWriter out = new MessageWriter(64);
      new RaftCodec().encode(message, out);
      assertThat(out.length()).as(message.getClass().getSimpleName()).isLessThan(MAX_BYTES);
    }
  }
}
