package io.polarj.polarctrl.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.instance.InstanceOrigin;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.topology.Appointment;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.Topology;
import io.polarj.storage.protocol.ChunkId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** The behaviour that PolarCtrl expects of every store. Each test starts with an empty one. */
public abstract class CtrlStoreContract {
  /** Opens the test's store. After a close, it must read what is on its disk. */
  protected abstract CtrlStore open();

  @Test
  void everythingSavedIsLoadedAgain() {
    VolumeInfo volume = new VolumeInfo(1, "v", 0, 2 << 20, 1 << 20, 2, 7, "w", 5, 9, 2);
    StoredSnapshot snapshot =
        new StoredSnapshot(1, 4, "näme", SnapshotState.RESTORING, 1 << 20, 77, 5);
    StoredSnapshot gone = new StoredSnapshot(1, 3, "", SnapshotState.DELETING, 1 << 20, 76, 0);
    StoredNode node = new StoredNode(3, new Address("h", 1), "r");
    StoredChunk chunk = new StoredChunk(new ChunkId(1, 0), List.of(5, 3));
    StoredChunk next = new StoredChunk(new ChunkId(1, 1), List.of(3, 5));
    try (CtrlStore store = open()) {
      store.saveNode(new StoredNode(3, new Address("old", 2), "q"));
      store.saveNode(node);
      store.saveVolume(volume, List.of(chunk, next));
      store.saveWriter(volume, 99);
      store.save(new StoreChange().snapshot(snapshot.in(SnapshotState.TAKING, 0)).snapshot(gone));
      store.save(new StoreChange().snapshot(snapshot).removed(gone));
      store.save(new StoreChange().order(new VolumeOrder(1, VolumeOrder.Kind.DETACHING)));
    }
    try (CtrlStore store = open()) {
      assertThat(store.load())
          .isEqualTo(
              new StoredState(
                  List.of(node),
                  List.of(volume),
                  List.of(chunk, next),
                  List.of(),
                  List.of(),
                  List.of(snapshot),
                  List.of(new VolumeOrder(1, VolumeOrder.Kind.DETACHING)),
                  Map.of(1L, 99L)));
      store.save(new StoreChange().done(1).deleted(1));
      assertThat(store.load())
          .isEqualTo(
              new StoredState(
                  List.of(node),
                  List.of(),
                  List.of(),
                  List.of(),
                  List.of(),
                  List.of(),
                  List.of(new VolumeOrder(1, VolumeOrder.Kind.DELETED)),
                  Map.of()));
    }
  }

  @Test
  void failedTransactionChangesNothing() {
    try (CtrlStore store = open()) {
      VolumeInfo volume = new VolumeInfo(1, "v", 0, 0, 1 << 20, 2, 1, "w");
      StoredChunk chunk = new StoredChunk(new ChunkId(1, 0), List.of(1));
      store.saveVolume(volume, List.of(chunk));
      VolumeInfo changed = new VolumeInfo(1, "v", 0, 0, 1 << 20, 2, 2, "w");
      assertThatThrownBy(() -> store.saveVolume(changed, List.of(chunk, chunk)))
          .isInstanceOf(StoreException.class);
      assertThat(store.load().volumes()).containsExactly(volume);
    }
  }

  @Test
  void aNewVolumeReplacesOneWhoseCommitWasNotAcknowledged() {
    VolumeInfo lost = new VolumeInfo(1, "lost", 0, 2 << 20, 1 << 20, 1, 0, "");
    VolumeInfo next = new VolumeInfo(1, "next", 0, 1 << 20, 1 << 20, 1, 0, "");
    StoredChunk chunk = new StoredChunk(new ChunkId(1, 0), List.of(4));
    try (CtrlStore store = open()) {
      StoredChunk second = new StoredChunk(new ChunkId(1, 1), List.of(3));
      store.saveVolume(lost, List.of(new StoredChunk(new ChunkId(1, 0), List.of(3)), second));
      store.saveVolume(next, List.of(chunk));
      assertThat(store.load().volumes()).containsExactly(next);
      assertThat(store.load().chunks()).containsExactly(chunk);
    }
  }

  @Test
  void aDeletedVolumeRejectsChangesExceptAnotherDeletion() {
    VolumeInfo volume = new VolumeInfo(1, "v", 1 << 20, 1 << 20, 1 << 20, 1, 0, "");
    StoredChunk chunk = new StoredChunk(new ChunkId(1, 0), List.of(3));
    StoredChunk next = new StoredChunk(new ChunkId(1, 1), List.of(3));
    VolumeOrder detach = new VolumeOrder(1, VolumeOrder.Kind.DETACHING);
    StoredPlan plan =
        new StoredPlan(1, chunk.chunk(), PlanKind.REPAIR, 3, 4, PlanState.OPEN, false, 1, 0, "");
    try (CtrlStore store = open()) {
      store.saveVolume(volume, List.of(chunk));
      store.save(new StoreChange().deleted(1));
      StoredState deleted = store.load();
      List<ThrowingCallable> changes =
          List.of(
              () -> store.saveWriter(volume, 7),
              () -> store.saveVolume(volume, List.of(next)),
              () -> store.save(new StoreChange().placement(chunk)),
              () -> store.save(new StoreChange().order(detach)),
              () -> store.save(new StoreChange().plan(plan)));
      for (ThrowingCallable change : changes) {
        assertThatThrownBy(change).hasMessageContaining("volume number 1 was deleted");
      }
      store.save(new StoreChange().deleted(1));
      assertThat(store.load()).isEqualTo(deleted);
    }
  }

  @Test
  void plansAndOrphansAreChangedTogetherWithPlacements() {
    ChunkId chunk = new ChunkId(1, 0);
    VolumeInfo volume = new VolumeInfo(1, "v", 1 << 20, 1 << 20, 1 << 20, 2, 7, "w");
    StoredPlan open =
        new StoredPlan(4, chunk, PlanKind.REPAIR, 3, 6, PlanState.OPEN, false, 10, 0, "");
    StoredPlan done = open.ended(PlanState.DONE, 20, "x".repeat(2000));
    OrphanedReplica orphan = new OrphanedReplica(chunk, 3, 4);
    StoredNode node = new StoredNode(3, new Address("h", 1), "r/h", NodeAdmin.LOST_BY_SILENCE, 0);
    try (CtrlStore store = open()) {
      store.saveVolume(volume, List.of(new StoredChunk(chunk, List.of(5, 3))));
      store.save(new StoreChange().plan(open).node(node));
    }
    try (CtrlStore store = open()) {
      assertThat(store.load().plans()).containsExactly(open);
      assertThat(store.load().nodes()).containsExactly(node);
      store.save(
          new StoreChange()
              .plan(done)
              .placement(new StoredChunk(chunk, List.of(5, 6)))
              .orphan(orphan));
      assertThat(store.load().plans().getFirst().state()).isEqualTo(PlanState.DONE);
      assertThat(store.load().plans().getFirst().outcome()).hasSize(1000);
      assertThat(store.load().chunks()).containsExactly(new StoredChunk(chunk, List.of(5, 6)));
      assertThat(store.load().orphans()).containsExactly(orphan);
      store.save(new StoreChange().cleared(orphan));
      assertThat(store.load().orphans()).isEmpty();
    }
  }

  @Test
  void oldFinishedPlansArePrunedButNeverTheNewest() {
    ChunkId chunk = new ChunkId(1, 0);
    try (CtrlStore store = open()) {
      for (long id : new long[] {1, 2, 3 + CtrlStore.RETAINED_PLANS}) {
        PlanState state = id == 2 ? PlanState.OPEN : PlanState.DONE;
        store.save(
            new StoreChange()
                .plan(new StoredPlan(id, chunk, PlanKind.DRAIN, 1, 2, state, false, 1, 2, "")));
      }
      assertThat(store.load().plans())
          .extracting("id")
          .containsExactly(2L, 3L + CtrlStore.RETAINED_PLANS);
    }
  }

  @Test
  void namesAreKeptCharacterByCharacter() {
    List<VolumeInfo> volumes = new ArrayList<>();
    for (String name : List.of("straße", "STRASSE", "db", "DB", "dб", "数据 😀")) {
      volumes.add(new VolumeInfo(volumes.size() + 1, name, 0, 0, 1 << 20, 2, 1, name));
    }
    try (CtrlStore store = open()) {
      volumes.forEach(store::saveVolume);
      assertThat(store.load().volumes()).isEqualTo(volumes);
    }
  }

  @Test
  void topologyIsReplacedAsAWholeAndSurvivesARestart() {
    Member first =
        new Member("a", Member.Phase.RUNNING, 1, 2, new Address("s", 3), new Address("r", 4));
    Member second =
        new Member("b", Member.Phase.EXITED, 5, 6, new Address("s", 7), new Address("r", 8));
    Topology latest = new Topology("db", new Appointment(2, "b", 5, 9), List.of(second));
    try (CtrlStore store = open()) {
      store.saveTopology(new Topology("db", new Appointment(1, "a", 1, 0), List.of(first, second)));
      store.saveTopology(latest);
    }
    try (CtrlStore store = open()) {
      assertThat(store.loadTopologies()).containsExactly(latest);
    }
  }

  @Test
  void aLogGrantIsReplacedAndSurvivesARestart() {
    try (CtrlStore store = open()) {
      store.saveLogGrant("db", "first");
      store.saveLogGrant("db", "g".repeat(20_000));
    }
    try (CtrlStore store = open()) {
      assertThat(store.loadLogGrants()).isEqualTo(Map.of("db", "g".repeat(20_000)));
    }
  }

  @Test
  void anInstanceIsReplacedAndItsPurgeRemovesItsTopology() {
    InstanceSpec spec = new InstanceSpec(List.of("h"), 1, 4000, 0, true, Map.of("proxy", "off"));
    InstanceRecord kept = InstanceRecord.of("a", 1, InstanceOrigin.cloneOf("db", 1, 0), spec);
    InstanceRecord purged = InstanceRecord.of("A", 2, kept.origin(), spec);
    try (CtrlStore store = open()) {
      store.save(new StoreChange().instance(kept).instance(purged));
      store.saveTopology(Topology.empty(purged.scope()));
      store.save(new StoreChange().instance(kept.withRevision(2)).purged(purged));
    }
    try (CtrlStore store = open()) {
      assertThat(store.loadInstances()).containsExactly(kept.withRevision(2));
      assertThat(store.loadTopologies()).isEmpty();
    }
  }
}
