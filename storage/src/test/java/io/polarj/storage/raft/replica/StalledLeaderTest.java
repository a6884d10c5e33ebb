package io.polarj.storage.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.raft.message.RaftMessage;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** A stalled leader transfers leadership to a voter that is further ahead. */
class StalledLeaderTest {
  private final LoneReplica replica = new LoneReplica();

  /** The voter that reported the entry cannot read it, or is down. */
  @Test
  void leaderThatCannotMergeTransfersLeadership() {
    replica.heartbeat(2, 1, 1, 0);
    replica.held = 1;
    replica.elect(5000);
    assertThat(replica.sentMessages).anyMatch(RaftMessage.Need.class::isInstance);
    assertTransferred();
  }

  /** Its disk is out of space, or the next entry is unreadable. */
  @Test
  void leaderThatCannotApplyTransfersLeadership() {
    replica.slowWrites = new ArrayList<>();
    replica.heartbeat(2, 1, 1, 0);
    replica.committed(1, 0, 1);
    replica.elect(5000);
    assertThat(replica.slowWrites).hasSize(1);
    assertTransferred();
  }

  private void assertTransferred() {
    assertThat(replica.sentMessages).anyMatch(RaftMessage.TakeOver.class::isInstance);
    assertThat(replica.replica.status().serving()).isFalse();
  }
}
