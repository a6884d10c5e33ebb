package io.polarj.storage.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.Hashes;
import io.polarj.storage.raft.message.RaftMessage;
import java.util.ArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A full copy may overwrite the effect of entries that were applied above a hole in the log. */
class CopyReceiverTest {
  private static final long INDEX_3 = 2;
  private static final long INDEX_4 = 4;
  private static final byte FIRST_BLOCK = 1;

  private final LoneReplica follower = new LoneReplica();

  /** Entry 2 is missing, 1 and 3 are applied. */
  @BeforeEach
  void applyAboveAHole() {
    follower.heartbeat(2, 1, 1, 0);
    follower.committed(1, INDEX_3, 1, 3);
    assertThat(follower.done).containsExactly("write 1", "write 3");
    assertThat(follower.replica.appliedEntries().contains(3)).isTrue();
    follower.done.clear();
  }

  @Test
  void firstPieceWaitsForACheckpointThatListsOnlyThePrefix() {
    follower.deliver(piece());
    follower.deliver(piece());
    assertThat(follower.replica.appliedEntries().contains(1)).isTrue();
    assertThat(follower.replica.appliedEntries().contains(3)).isFalse();
    assertThat(follower.done).containsExactly("sync", "write 9");
  }

  @Test
  void entriesAboveThePrefixAreReappliedAfterTheCopy() {
    follower.deliver(piece());
    follower.deliver(piece());
    follower.done.clear();
    follower.heartbeat(3, 2, 0, 0); // the copy ends with its leader
    assertThat(follower.done).containsExactly("write 3");
  }

  /** A reapplied entry could finish after a newer one that is still being applied. */
  @Test
  void nothingIsReappliedIfTheCopyEndsBeforeItsFirstWrite() {
    follower.slowWrites = new ArrayList<>();
    follower.committed(1, INDEX_3 | INDEX_4, 4);
    follower.deliver(piece());
    follower.heartbeat(3, 2, 0, 0);
    assertThat(follower.done).containsExactly("write 4", "sync");
    follower.slowWrites.forEach(written -> written.completed(null));
    follower.loop.run();
    assertThat(follower.done).containsExactly("write 4", "sync");
    assertThat(follower.replica.appliedEntries().contains(4)).isTrue();
  }

  /** The sender may have freed blocks meanwhile, which only a new copy frees on the receiver. */
  @Test
  void copyThatDoesNotFitIsAbandonedAndRestartedLater() {
    follower.full = true;
    follower.deliver(piece(FIRST_BLOCK));
    follower.deliver(piece(FIRST_BLOCK));
    follower.full = false;
    follower.deliver(piece(FIRST_BLOCK));
    assertThat(follower.done).as("entry 3 is reapplied").containsExactly("sync", "write 3");
    for (int beat = 0; beat < 101; beat++) {
      follower.heartbeat(2, 1, 1, 0);
      follower.loop.advance(100_000_000L);
    }
    follower.deliver(piece(FIRST_BLOCK));
    follower.deliver(piece(FIRST_BLOCK));
    assertThat(follower.done).endsWith("write 9");
  }

  /**
   * Creates a piece.
   *
   * @param written the sender's bitmap of blocks with data; may be empty
   */
  private static RaftMessage piece(byte... written) {
    byte[] bytes = LoneReplica.page(9);
    int crc = Hashes.crc32c(bytes);
    return new RaftMessage.CopyPiece(
        LoneReplica.GROUP,
        2,
        1,
        20,
        0,
        1,
        0,
        0,
        false,
        false,
        0,
        bytes.length,
        bytes,
        crc,
        new byte[0],
        new byte[0],
        written);
  }
}
