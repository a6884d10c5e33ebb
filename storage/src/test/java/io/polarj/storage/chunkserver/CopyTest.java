package io.polarj.storage.chunkserver;

import static io.polarj.storage.chunkserver.VirtualCluster.CHUNK;
import static io.polarj.storage.chunkserver.VirtualCluster.CHUNK_BYTES;
import static io.polarj.storage.chunkserver.VirtualCluster.SECOND;
import static io.polarj.storage.chunkserver.VirtualCluster.page;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.protocol.ChangeMembers;
import io.polarj.storage.protocol.ChangeSnapshots;
import io.polarj.storage.protocol.ChangeSnapshots.Action;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.VolumeLabel;
import io.polarj.storage.raft.RaftProbe;
import io.polarj.storage.repair.ScrubSettings;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Full copies: their rate, their rounds, and how they resume after a restart. */
@Tag("heavy")
class CopyTest {
  private static final int BLOCK = 65536;
  private static final int BLOCKS = (int) (CHUNK_BYTES / BLOCK);

  /** Copies 1 MiB per second, in pieces of one block. */
  private final VirtualCluster cluster =
      new VirtualCluster(builder -> {
        builder.raft = VirtualCluster.SHORT_LOG.with(raft -> raft.copyBytes = BLOCK);
        builder.scrub = new ScrubSettings(5_000, 1 << 20);
        builder.copyBytesPerSecond = CHUNK_BYTES;
      });

  private void fill(int first) {
    for (int block = 0; block < BLOCKS; block++) {
      cluster.write((long) block * BLOCK, page(first + block, BLOCK));
    }
  }

  /** Returns a stopped member that has missed a write to every block. */
  private int behind() {
    fill(0);
    cluster.settle();
    int away = cluster.follower(0);
    cluster.stop(away);
    fill(100);
    cluster.settle();
    cluster.loop.reachedSince(RaftProbe.COPY_INSTALLED);
    return away;
  }

  private void assertSame(int node) {
    cluster.settle();
    for (long offset = 0; offset < CHUNK_BYTES; offset += BLOCK) {
      byte[][] found = new byte[1][];
      var blocks = cluster.servers[node].disk().replica(CHUNK).blocks();
      blocks.read(offset, BLOCK, (bytes, error) -> found[0] = bytes);
      cluster.loop.run();
      byte[] expected = cluster.read(offset, BLOCK, SECOND / 10).payload();
      assertThat(Arrays.mismatch(found[0], expected)).as("block at %d", offset).isEqualTo(-1);
    }
  }

  private void change(Action action, int snapshot) {
    cluster.links[cluster.leader()].send(new ChangeSnapshots(7, CHUNK, action, snapshot, snapshot));
    cluster.loop.advance(SECOND / 2);
  }

  /** The leader then has no data there, either in the snapshot or in the current content. */
  @Test
  void copyDiscardsBlocksWrittenAndDiscardedAfterASnapshot() {
    change(Action.TAKE, 1);
    cluster.write(2 * BLOCK, page(1, BLOCK));
    cluster.settle();
    int away = cluster.follower(0);
    cluster.stop(away);
    assertThat(cluster.discard(2 * BLOCK, BLOCK).status().name()).isEqualTo("OK");
    for (int i = 0; i < 40; i++) {
      cluster.write(3 * BLOCK, page(100 + i, 4096));
    }
    cluster.settle();
    restartAllBut(away); // the leader now has no record of the changes
    cluster.start(away);
    cluster.loop.advance(5 * SECOND);
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_INSTALLED)).isOne();
    assertSame(away);
  }

  /**
   * Its uncommitted entries may belong to any era, but touch only blocks that have changed since.
   */
  @Test
  void formerLeaderGetsOnlyTheChangedBlocksOfEachSnapshot() {
    for (int snapshot = 1; snapshot <= 2; snapshot++) {
      fill(50 * snapshot);
      change(Action.TAKE, snapshot);
    }
    fill(150);
    cluster.settle();
    int away = cluster.leader();
    for (int i = 0; i < 3; i++) {
      cluster.writeSlowly(3 * BLOCK, page(7, 4096), SECOND / 500);
    }
    cluster.stop(away);
    changeTwoBlocks();
    forgetCopies();
    cluster.start(away);
    cluster.loop.advance(10 * SECOND);
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_INSTALLED)).isOne();
    assertThat(cluster.copies.readBytes / BLOCK).isLessThanOrEqualTo(3 * 2 * 3);
    assertSame(away);
  }

  @Test
  void copyObeysItsRateLimit() {
    int away = behind();
    cluster.start(away);
    cluster.loop.advance(SECOND * 3 / 4);
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_INSTALLED)).isZero();
    cluster.loop.advance(5 * SECOND);
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_INSTALLED)).isOne();
    assertSame(away);
  }

  @Test
  void copyResumesAfterItsReceiverRestarts() {
    int away = behind();
    cluster.start(away);
    cluster.loop.advance(SECOND * 3 / 4);
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_INSTALLED)).isZero();
    cluster.servers[away].disk().sync(error -> assertThat(error).isNull()); // like a periodic sync
    cluster.loop.advance(SECOND / 20);
    cluster.stop(away);
    cluster.loop.reachedSince(RaftProbe.COPY_FOUND_THE_SAME);
    cluster.loop.reachedSince(RaftProbe.COPY_DIFFERS);
    cluster.start(away);
    cluster.loop.advance(20 * SECOND);
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_INSTALLED)).isOne();
    int same = cluster.loop.reachedSince(RaftProbe.COPY_FOUND_THE_SAME);
    int different = cluster.loop.reachedSince(RaftProbe.COPY_DIFFERS);
    assertThat(same).as("blocks that were there already").isGreaterThan(2);
    assertThat(different).as("blocks that were still missing").isGreaterThan(2);
    assertSame(away);
  }

  @Test
  void copyResumesAfterItsSenderRestarts() {
    int away = behind();
    int sender = cluster.leader();
    cluster.start(away);
    cluster.loop.advance(SECOND * 3 / 4);
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_INSTALLED)).isZero();
    cluster.loop.reachedSince(RaftProbe.COPY_FOUND_THE_SAME);
    cluster.stop(sender);
    cluster.loop.advance(SECOND / 10);
    cluster.start(sender);
    cluster.loop.advance(20 * SECOND);
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_FOUND_THE_SAME)).isGreaterThan(2);
    assertSame(away);
  }

  /** Retaining the log for the whole copy would block writers. */
  @Test
  void logIsTrimmedDuringACopyAndAnotherRoundSendsTheChanges() {
    change(Action.TAKE, 1); // an empty snapshot must not hide later writes
    int away = behind();
    restartAllBut(away); // forces a complete copy; the log is retained for a short one
    cluster.start(away);
    cluster.loop.advance(SECOND / 4);
    int leader = cluster.leader();
    long trimmed = cluster.servers[leader].replica(CHUNK).status().trimmed();
    for (int i = 0; i < 8; i++) {
      cluster.write((i % 2) * 3L * BLOCK + 8192, page(200 + i, 8192));
    }
    assertThat(cluster.discard(5 * BLOCK, BLOCK).status().name()).isEqualTo("OK");
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_INSTALLED)).isZero();
    assertThat(cluster.servers[leader].replica(CHUNK).status().trimmed()).isGreaterThan(trimmed);
    cluster.loop.advance(10 * SECOND);
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_ROUND_AGAIN)).isPositive();
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_INSTALLED)).isOne();
    assertSame(away);
    assertThat(cluster.servers[leader].reports().getFirst().health().divergent()).isZero();
  }

  /** Every block changes during the first round, both before and after the copy's position. */
  @Test
  void writesDuringACopyAreReplayedAndNotCopiedAgain() {
    int away = behind();
    restartAllBut(away);
    cluster.copies.reset();
    cluster.start(away);
    cluster.loop.advance(SECOND / 4);
    for (int i = 0; i < 12 * BLOCKS; i++) {
      long offset = (long) (i * 7 % BLOCKS) * BLOCK + i / BLOCKS * 4096L;
      cluster.writeSlowly(offset, page(200 + i, 4096), SECOND / 100);
    }
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_INSTALLED)).as("under writes").isOne();
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_BUILT_ON_REPLAY)).isPositive();
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_SKIPPED_REPLAYED)).isPositive();
    assertThat(cluster.copies.sentBytes).isLessThan(CHUNK_BYTES * 3 / 2);
    assertSame(away);
  }

  // ---- incremental copies

  /**
   * Returns a stopped member that has missed writes to two blocks, which the others have trimmed.
   */
  private int slightlyBehind() {
    fill(0);
    cluster.settle();
    int away = cluster.follower(0);
    cluster.stop(away);
    changeTwoBlocks();
    return away;
  }

  private void changeTwoBlocks() {
    for (int i = 0; i < 10; i++) {
      cluster.write((i % 2) * 4L * BLOCK + 3 * BLOCK + 8192, page(200 + i, 8192));
    }
    forgetCopies();
  }

  private void forgetCopies() {
    cluster.settle();
    cluster.loop.reachedSince(RaftProbe.COPY_INSTALLED);
    cluster.copies.reset();
  }

  /** Starts the member, and runs until the copy has sent one block. */
  private void startUntilFirstBlockIsCopied(int node) {
    cluster.start(node);
    for (int wait = 0; wait < 1000 && cluster.copies.sentBytes == 0; wait++) {
      cluster.loop.advance(SECOND / 100);
    }
    cluster.loop.advance(SECOND / 50);
    assertThat(cluster.copies.sentBytes).isPositive();
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_INSTALLED)).isZero();
  }

  /** Every block that is sent is compared first. */
  private void assertCopied(int node, int blocks) {
    cluster.loop.advance(15 * SECOND);
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_INSTALLED)).isOne();
    assertThat(cluster.copies.readBytes).as("read").isBetween(1L, 2L * blocks * BLOCK);
    assertThat(cluster.copies.sentBytes).as("sent").isLessThanOrEqualTo((long) blocks * BLOCK);
    assertSame(node);
  }

  @Test
  void copyReadsAndSendsOnlyChangedBlocks() {
    int away = slightlyBehind();
    cluster.start(away);
    assertCopied(away, 2);
  }

  @Test
  void incrementalCopyResumesAfterItsReceiverRestarts() {
    int away = slightlyBehind();
    startUntilFirstBlockIsCopied(away);
    cluster.stop(away);
    cluster.start(away);
    assertCopied(away, 4);
  }

  /** The next leader knows the same changes, and continues the copy. */
  @Test
  void incrementalCopyResumesUnderAnotherLeader() {
    int away = slightlyBehind();
    int sender = cluster.leader();
    startUntilFirstBlockIsCopied(away);
    cluster.stop(sender);
    assertCopied(away, 4);
    assertThat(cluster.leader()).isNotEqualTo(sender);
  }

  @Test
  void leaderWithoutAChangeRecordComparesEveryBlock() {
    int away = slightlyBehind();
    restartAllBut(away);
    cluster.start(away);
    cluster.loop.advance(15 * SECOND);
    assertThat(cluster.copies.readBytes).isGreaterThanOrEqualTo(CHUNK_BYTES);
    assertThat(cluster.copies.sentBytes).isLessThanOrEqualTo(3L * BLOCK);
    assertSame(away);
  }

  private void restartAllBut(int away) {
    for (int node = 1; node <= VirtualCluster.NODES; node++) {
      if (node != away) {
        cluster.stop(node);
        cluster.start(node);
      }
    }
    cluster.leader();
    forgetCopies(); // a restarted node may have needed a copy
  }

  /** The scrubber repairs damage in a block that the copy skips. */
  @Test
  void damageAtTheReceiverDoesNotOutliveTheCopy() {
    fill(0);
    cluster.settle();
    int away = cluster.follower(0);
    cluster.rot(away, 3 * BLOCK + 100);
    cluster.rot(away, 5 * BLOCK + 100);
    cluster.stop(away);
    changeTwoBlocks();
    cluster.start(away);
    assertCopied(away, 2);
  }

  @Test
  void memberThatLostItsDiskGetsEverything() {
    fill(0);
    addLearner();
    assertSame(VirtualCluster.SPARE);
    cluster.stop(VirtualCluster.SPARE);
    cluster.copies.reset();
    startEmptySpare();
    cluster.loop.advance(20 * SECOND);
    assertThat(cluster.copies.sentBytes).isGreaterThanOrEqualTo(CHUNK_BYTES);
    assertSame(VirtualCluster.SPARE);
  }

  /** It knows only the changes after its own copy, not those that the copy contained. */
  @Test
  void leaderThatReceivedACopyHasNoRecordOfEarlierChanges() {
    fill(0);
    addLearner();
    cluster.settle();
    int copied = cluster.follower(0);
    cluster.stop(copied);
    cluster.stop(VirtualCluster.SPARE);
    changeTwoBlocks();
    cluster.start(copied);
    assertCopied(copied, 2);
    cluster.servers[cluster.leader()].replica(CHUNK).transfer(copied, outcome -> {});
    cluster.loop.advance(SECOND);
    assertThat(cluster.leader()).isEqualTo(copied);
    cluster.start(VirtualCluster.SPARE);
    cluster.loop.advance(15 * SECOND);
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_INSTALLED)).isOne();
    assertSame(VirtualCluster.SPARE);
  }

  /** Adds the spare node as a learner, and lets it catch up. */
  private void addLearner() {
    startEmptySpare();
    List<GroupMember> all =
        IntStream.rangeClosed(1, VirtualCluster.SPARE)
            .mapToObj(node -> new GroupMember(node, VirtualCluster.address(node)))
            .toList();
    cluster.links[cluster.leader()].send(
        new ChangeMembers(8, CHUNK, all.subList(0, 3), all.subList(3, 4)));
    cluster.loop.advance(20 * SECOND);
  }

  private void startEmptySpare() {
    cluster.startSpare();
    cluster.links[VirtualCluster.SPARE].send(
        new CreateChunk(
            6, CHUNK, CHUNK_BYTES, 1, List.of(), VolumeLabel.UNKNOWN, 1, CreateChunk.Origin.NONE));
    cluster.loop.advance(SECOND);
  }

  @Test
  void incrementalCopyIncludesNewSnapshots() {
    int away = slightlyBehind();
    change(Action.TAKE, 1);
    changeTwoBlocks();
    cluster.start(away);
    assertCopied(away, 4);
    int leader = cluster.leader();
    for (long offset = 0; offset < CHUNK_BYTES; offset += BLOCK) {
      assertThat(shown(away, offset)).as("at %d", offset).isEqualTo(shown(leader, offset));
    }
  }

  private byte[] shown(int node, long offset) {
    byte[][] found = new byte[1][];
    var blocks = cluster.servers[node].disk().replica(CHUNK).blocks();
    blocks.read(1, offset, BLOCK, (bytes, error) -> found[0] = bytes);
    cluster.loop.run();
    assertThat(found[0]).isNotNull();
    return found[0];
  }

  @Test
  void incrementalCopyIncludesRestoredBlocks() {
    change(Action.TAKE, 1);
    int away = slightlyBehind();
    cluster.links[cluster.leader()].send(new ChangeSnapshots(7, CHUNK, Action.RESTORE, 1, 2));
    cluster.loop.advance(SECOND);
    changeTwoBlocks();
    cluster.start(away);
    cluster.loop.advance(15 * SECOND);
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_INSTALLED)).isOne();
    assertThat(cluster.read(0, BLOCK, SECOND / 10).payload()).containsOnly(0);
    assertSame(away);
  }
}
