package io.polarj.storage.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.raft.RequestId;
import org.junit.jupiter.api.Test;

class EntryHeaderTest {
  @Test
  void writesConflictWhenTheyOverlapOrASnapshotLiesBetweenThem() {
    assertThat(write(0, 1).conflictsWith(write(4096, 1))).isFalse();
    assertThat(write(0, 1).conflictsWith(write(0, 1))).isTrue();
    assertThat(write(0, 1).conflictsWith(write(4096, 2))).isTrue();
    assertThat(EntryHeader.noop(1, 1, 1).conflictsWith(write(0, 2))).isFalse();
  }

  private static EntryHeader write(long offset, int era) {
    return new EntryHeader(
        1, 1, 1, EntryKind.WRITE, RequestId.NONE, 1, offset, 4096, 0, 0, 0, era, 0);
  }
}
