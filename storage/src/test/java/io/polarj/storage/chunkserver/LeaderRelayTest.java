package io.polarj.storage.chunkserver;

import static io.polarj.storage.chunkserver.VirtualCluster.CHUNK;
import static io.polarj.storage.chunkserver.VirtualCluster.SECOND;
import static io.polarj.storage.chunkserver.VirtualCluster.page;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.Message;
import io.polarj.storage.protocol.DiscardRequest;
import io.polarj.storage.protocol.ReadReply;
import io.polarj.storage.protocol.ReadRequest;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.WriteReply;
import io.polarj.storage.protocol.WriteRequest;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A client that reaches only a follower, in virtual time. */
@NullMarked
final class LeaderRelayTest {
  private static final int BLOCK = 65536;

  private final VirtualCluster cluster = new VirtualCluster(_ -> {});
  private final int follower = cluster.follower(0);

  @Test
  void aWriteThatKeepsReturningOpensTheRelayForAllRequests() {
    assertThat(status(write(1, 1))).isEqualTo(Status.NOT_LEADER);
    cluster.loop.advance(LeaderRelay.DETECTION_NANOS / 2);
    assertThat(status(write(1, 1))).isEqualTo(Status.NOT_LEADER);
    cluster.loop.advance(LeaderRelay.DETECTION_NANOS / 2);
    assertThat(status(write(1, 1))).isEqualTo(Status.OK);

    ReadReply reply = (ReadReply) ask(read(77));
    assertThat(reply.requestId()).isEqualTo(77);
    assertThat(reply.payload()).isEqualTo(page(1, 4096));
    assertThat(status(new DiscardRequest(CHUNK, 1, 8, 2, 2, 0, BLOCK, 0))).isEqualTo(Status.OK);
    assertThat(cluster.read(0, 4096, SECOND).payload()).containsOnly(0);
  }

  @Test
  void aRepeatedWriteIsAppliedOnceOnAnyPath() {
    open();
    assertThat(status(write(1, 1))).isEqualTo(Status.OK);
    cluster.links[cluster.leader()].send(write(1, 2));
    cluster.loop.advance(SECOND / 10);
    assertThat(((ReadReply) ask(read(2))).payload()).isEqualTo(page(1, 4096));
  }

  @Test
  void theClientIsRedirectedAfterAPeriodAndServedSoonIfItReturns() {
    open();
    cluster.loop.advance(LeaderRelay.PERIOD_NANOS);
    assertThat(status(read(2))).isEqualTo(Status.NOT_LEADER);
    cluster.loop.advance(LeaderRelay.RENEWAL_NANOS);
    assertThat(status(read(2))).isEqualTo(Status.OK);
  }

  @Test
  void differentRequestsAreOnlyRedirected() {
    for (int id = 1; id <= 20; id++) {
      assertThat(status(read(id))).isEqualTo(Status.NOT_LEADER);
      cluster.loop.advance(SECOND / 2);
    }
  }

  @Test
  void nothingIsForwardedToASilentLeader() {
    open();
    int other = cluster.follower(1);
    cluster.stop(cluster.leader());
    cluster.stop(other);
    cluster.loop.advance(SECOND);
    assertThat(status(read(2))).isEqualTo(Status.NOT_LEADER);
  }

  private void open() {
    assertThat(status(read(1))).isEqualTo(Status.NOT_LEADER);
    cluster.loop.advance(LeaderRelay.DETECTION_NANOS);
    assertThat(status(read(1))).isEqualTo(Status.OK);
  }

  private static WriteRequest write(long sequence, int content) {
    return new WriteRequest(CHUNK, 1, 8, sequence, sequence, 0, page(content, 4096));
  }

  private static ReadRequest read(long id) {
    return new ReadRequest(CHUNK, id, 0, 4096);
  }

  private Status status(Message request) {
    Message reply = ask(request);
    return reply instanceof WriteReply written ? written.status() : ((ReadReply) reply).status();
  }

  private Message ask(Message request) {
    cluster.answers.clear();
    cluster.links[follower].send(request);
    cluster.loop.advance(SECOND / 10);
    assertThat(cluster.answers).hasSize(1);
    return cluster.answers.getFirst();
  }
}
