package io.polarj.storage.chunkserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.chunkserver.PeerPing.Notice;
import io.polarj.storage.protocol.ChunkId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class PingSessionTest {
  /** A node whose pings may be delivered at any later time, and repeatedly. */
  private static final class Node {
    final Set<ChunkId> quiescentLeaders = new TreeSet<>();
    final Set<ChunkId> quiescentFollowers = new TreeSet<>();
    final List<PeerPing> sent = new ArrayList<>();
    PingSession session;

    Node(Random random) {
      restart(random);
    }

    void restart(Random random) {
      quiescentLeaders.clear();
      quiescentFollowers.clear();
      session = new PingSession(1, random.nextLong(), this::onNotice, quiescentFollowers::clear);
      beat();
    }

    void onNotice(Notice notice) {
      if (notice.quiescent()) {
        quiescentFollowers.add(notice.chunk());
      } else {
        quiescentFollowers.remove(notice.chunk());
      }
    }

    void beat() {
      session.beat();
      sent.add(session.ping());
    }

    void toggle(ChunkId chunk) {
      if (quiescentLeaders.remove(chunk)) {
        session.post(Notice.wake(chunk));
      } else if (session.acceptsNotices()) {
        quiescentLeaders.add(chunk);
        session.post(new Notice(chunk, true, 1, 1));
      }
    }
  }

  @Test
  void aCurrentPingLeavesNoFollowerQuiescentWithoutItsLeader() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      List<Node> nodes = List.of(new Node(random), new Node(random));
      for (int step = 0; step < 500; step++) {
        int side = random.nextInt(2);
        Node from = nodes.get(side);
        Node to = nodes.get(1 - side);
        int action = random.nextInt(100);
        if (action == 0) {
          from.restart(random);
        } else if (action < 35) {
          from.toggle(new ChunkId(1, random.nextInt(4)));
        } else if (action < 70) {
          from.beat();
        } else if (action < 85) {
          to.session.onPing(from.sent.get(random.nextInt(from.sent.size())), step);
        } else {
          to.session.onPing(from.session.ping(), step);
          assertThat(to.quiescentFollowers).as("seed %d", seed).isSubsetOf(from.quiescentLeaders);
        }
      }
    }
  }
}
