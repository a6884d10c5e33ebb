package io.polarj.polarctrl.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.StoreChange;
import io.polarj.polarctrl.store.StoredChunk;
import io.polarj.storage.protocol.ChunkId;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

final class StoreStateMachineTest {
  private final StoreStateMachine machine = new StoreStateMachine(_ -> {});
  private long index;

  @Test
  void aWriteThatWasAppendedInALaterTermIsRejected() {
    assertThat(apply(1, StoreStateMachine.entry(1, false, epoch(1)))).isEmpty();
    assertThat(apply(2, StoreStateMachine.entry(1, false, epoch(2)))).contains("another election");
    assertThat(storedEpoch()).isEqualTo(1);
  }

  @Test
  void aSecondImportDoesNotOverwriteLaterWrites() {
    assertThat(apply(1, StoreStateMachine.entry(1, true, epoch(1)))).isEmpty();
    assertThat(apply(1, StoreStateMachine.entry(1, false, epoch(2)))).isEmpty();
    assertThat(apply(1, StoreStateMachine.entry(1, true, epoch(1)))).contains("already holds");
    assertThat(storedEpoch()).isEqualTo(2);
  }

  @Test
  void anEntryOfANewerFormatIsNotSkipped() {
    byte[] entry = StoreStateMachine.entry(1, false, epoch(1));
    assertThat(entry[Long.BYTES + 1]).as("the format that release 0.5 reads").isOne();
    entry[Long.BYTES + 1] = 3;
    assertThatThrownBy(() -> apply(1, entry)).hasMessageContaining("format 3");
  }

  @Test
  void anOversizedChangeIsRefusedBeforeItReachesTheLog() {
    StoreChange change = new StoreChange();
    for (int chunk = 0; chunk < 100_000; chunk++) {
      change.placement(new StoredChunk(new ChunkId(1, chunk), List.of(1, 2, 3)));
    }
    assertThat(StoreStateMachine.entry(1, false, StoreWrite.of(change))).isNotEmpty();
    List.copyOf(change.placements()).forEach(change::placement);
    assertThatThrownBy(() -> StoreStateMachine.entry(1, false, StoreWrite.of(change)))
        .hasMessageContaining("exceeds the built-in store's limit");
  }

  private static StoreWrite epoch(long epoch) {
    return StoreWrite.of(
        new StoreChange().volume(new VolumeInfo(1, "v", 0, 0, 1 << 20, 3, epoch, "w")));
  }

  private long storedEpoch() {
    return machine.read(CtrlStore::load).volumes().getFirst().epoch();
  }

  private String apply(long term, byte[] entry) {
    LogEntryProto logged =
        LogEntryProto.newBuilder()
            .setTerm(term)
            .setIndex(++index)
            .setStateMachineLogEntry(
                StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(entry)))
            .build();
    TransactionContext transaction =
        TransactionContext.newBuilder()
            .setStateMachine(machine)
            .setServerRole(RaftPeerRole.FOLLOWER)
            .setLogEntry(logged)
            .build();
    return machine.applyTransaction(transaction).join().getContent().toStringUtf8();
  }
}
