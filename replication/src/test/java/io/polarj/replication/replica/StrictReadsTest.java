package io.polarj.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.replication.protocol.ReaderReport;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StrictReadsTest {
  private record Position(
      long appliedLsn,
      long oldestSnapshotLsn,
      long neededLsn,
      long clusterIdHigh,
      long clusterIdLow)
      implements ReplicaPosition {
    @Override
    public ReaderReport readers(long snapshotLsn) {
      return ReaderReport.NONE;
    }
  }

  @Test
  void aCommitThatWasLostWithTheSourceBlocksNoReadAfterThePromotion() {
    List<String> released = new ArrayList<>();
    StrictReads reads = new StrictReads(new Position(100, 100, 100, 1, 1), _ -> {});
    reads.open(() -> () -> released.add("before"));
    reads.onReply(1, 500);
    assertThat(released).isEmpty();

    reads.open(() -> () -> released.add("after"));
    reads.onReply(2, 100);
    assertThat(released).containsExactly("before", "after");
  }

  @Test
  void aReplyReleasesTheBatchesUpToItsRequestAndNoLaterOne() {
    List<Long> sent = new ArrayList<>();
    List<String> released = new ArrayList<>();
    StrictReads reads = new StrictReads(new Position(100, 100, 100, 1, 1), sent::add);
    List.of("a", "b", "c").forEach(batch -> reads.open(() -> () -> released.add(batch)));
    assertThat(sent).containsExactly(1L, 2L, 3L);
    reads.onReply(2, 100);
    reads.onReply(1, 100);
    reads.onReply(2, 100);
    assertThat(released).containsExactly("a", "b");
    reads.onReply(3, 100);
    assertThat(released).containsExactly("a", "b", "c");
  }
}
