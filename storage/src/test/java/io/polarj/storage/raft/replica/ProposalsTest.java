package io.polarj.storage.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.raft.Outcome;
import io.polarj.storage.raft.RequestId;
import io.polarj.storage.raft.WriteRequest;
import io.polarj.storage.raft.log.ClientTable;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when and how the leader answers proposals. */
class ProposalsTest {
  private final LoneReplica leader = new LoneReplica();
  private final List<Outcome> outcomes = new ArrayList<>();

  @BeforeEach
  void lead() {
    leader.lead();
  }

  @Test
  void fenceIsAnsweredWhenTheLeadersOwnLogIsTheSlowest() {
    leader.slowLog = new ArrayList<>();
    leader.replica.fence(5, outcomes::add);
    leader.loop.run();
    assertThat(leader.replica.status().committed()).isEqualTo(1);
    assertThat(outcomes).isEmpty();
    List.copyOf(leader.slowLog).forEach(durable -> durable.completed(null));
    leader.loop.run();
    assertThat(outcomes).containsExactly(Outcome.OK);
  }

  @Test
  void snapshotIsAnsweredAfterWaitingForARead() {
    leader.slowReads = new ArrayList<>();
    leader.replica.read(0, LoneReplica.PAGE, (outcome, bytes) -> {});
    leader.loop.run();
    leader.replica.takeSnapshot(1, outcomes::add);
    leader.loop.run();
    assertThat(leader.replica.status().committed()).isEqualTo(1);
    assertThat(outcomes).isEmpty();
    leader.slowReads.forEach(Runnable::run);
    leader.loop.run();
    assertThat(outcomes).containsExactly(Outcome.OK);
  }

  @Test
  void writeTooFarAheadOfTheOldestPendingOneIsRejected() {
    int max = ClientTable.MAX_AHEAD;
    write(max, 1);
    write(max + 1, 1);
    write(1, 1);
    write(max + 1, 2);
    assertThat(outcomes).containsExactly(Outcome.OK, Outcome.OVERLOADED, Outcome.OK, Outcome.OK);
  }

  private void write(long sequence, long oldestPending) {
    RequestId id = new RequestId(7, sequence, oldestPending);
    leader.replica.write(new WriteRequest(id, 1, 0, LoneReplica.page(1)), outcomes::add);
    leader.loop.run();
  }
}
