package io.polarj.verify.storage.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.raft.Outcome;
import io.polarj.storage.raft.message.RaftMessage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a write whose acknowledgment to the leader is lost. */
final class LostAcknowledgementTest {
  private static final int LEADER = 1;
  private static final int FOLLOWER = 2;

  @Test
  void nextAcknowledgementCoversTheLostOne() {
    RaftScript script = new RaftScript(16);
    script.elect(LEADER, FOLLOWER);
    List<Outcome> first = new ArrayList<>();
    List<Outcome> second = new ArrayList<>();
    script.write(LEADER, 1, 1, 0, 1, first);
    script.exchange(sent ->
        sent.to() + sent.from() == LEADER + FOLLOWER
            && !(sent.message() instanceof RaftMessage.AppendAck));
    assertThat(first).as("no majority is known").isEmpty();
    script.write(LEADER, 2, 1, 1, 2, second);
    script.exchange(LEADER, FOLLOWER);
    assertThat(second).containsExactly(Outcome.OK);
    assertThat(first).as("without a heartbeat").containsExactly(Outcome.OK);
  }
}
