package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.polarctrl.protocol.AcquireWriter;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.FindVolume;
import io.polarj.polarctrl.protocol.GrowVolume;
import io.polarj.polarctrl.protocol.Refusal;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.protocol.VolumeReply;
import io.polarj.polarctrl.protocol.WriterReply;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.StoreException;
import io.polarj.polarctrl.view.SnapshotView;
import io.polarj.polarctrl.view.VolumeView;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.RestoreCount;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots of volumes as PolarCtrl drives them, through failures and restarts. */
final class SnapshotTableTest {
  private final MoveBench bench = new MoveBench(4);
  private final long volume = bench.volume("db", 3);

  @Test
  void aSnapshotIsReadyWhenEveryChunkHasTakenIt() {
    SnapshotView begun = create("first");
    assertThat(begun.state()).isEqualTo("TAKING");
    assertThat(begun.chunksLeft()).isEqualTo(3);
    bench.run(4);
    assertThat(list()).hasSize(1);
    assertThat(list().getFirst().state()).isEqualTo("READY");
    assertThat(list().getFirst().name()).isEqualTo("first");
    for (int chunk = 0; chunk < 3; chunk++) {
      assertThat(group(chunk).snapshots).containsExactly(1);
    }
  }

  @Test
  void theNumberIsSavedBeforeAnyChunkReceivesIt() {
    create("");
    assertThat(group(0).newestSnapshot).isZero();
    assertThat(bench.store.load().volumes().getFirst().snapshot()).isEqualTo(1);
    assertThat(find("db").snapshot()).isEqualTo(1);
  }

  @Test
  void anOperationResumesAfterARestartOfPolarCtrl() {
    List<Integer> voters = bench.voters(volume, 1);
    voters.subList(0, 2).forEach(node -> bench.servers.node(node).up = false);
    create("");
    bench.run(4);
    assertThat(list().getFirst().state()).isEqualTo("TAKING");
    bench.restart();
    voters.forEach(node -> bench.servers.node(node).up = true);
    bench.runSeconds(10);
    assertThat(list().getFirst().state()).isEqualTo("READY");
    assertThat(group(1).snapshots).containsExactly(1);
  }

  @Test
  void aRestoreReportsItsProgress() {
    create("");
    bench.run(4);
    group(1).snapshots.clear(); // it refuses
    assertThat(bench.plane.operator().restoreSnapshot("db", 1).chunksLeft()).isEqualTo(3);
    bench.runSeconds(2);
    assertThat(list().getFirst().chunks()).isEqualTo(3);
    assertThat(list().getFirst().chunksLeft()).isEqualTo(1);
    group(1).snapshots.add(1);
    bench.runSeconds(10);
    assertThat(list().getFirst().state()).isEqualTo("READY");
    assertThat(list().getFirst().chunks()).isZero();
  }

  @Test
  void aStuckSnapshotCanBeDeleted() {
    List<Integer> voters = bench.voters(volume, 1);
    voters.subList(0, 2).forEach(node -> bench.servers.node(node).up = false);
    create("");
    bench.run(4);
    assertThatThrownBy(() -> create("")).hasMessageContaining("TAKING");
    assertThat(bench.plane.operator().deleteSnapshot("db", 1).state()).isEqualTo("DELETING");
    bench.restart();
    voters.forEach(node -> bench.servers.node(node).up = true);
    bench.runSeconds(10);
    assertThat(list()).isEmpty();
    assertThat(create("").number()).isEqualTo(2);
    bench.run(4);
    for (int chunk = 0; chunk < 3; chunk++) {
      assertThat(group(chunk).snapshots).containsExactly(2);
    }
  }

  @Test
  void aVolumeIsRestoredOnlyWithoutAWriter() {
    create("");
    bench.run(4);
    bench.ask(new AcquireWriter(bench.nextRequest(), volume, "w", false));
    bench.run(2);
    long epoch = ((WriterReply) bench.onlyReply()).epoch();
    assertThatThrownBy(() -> bench.plane.operator().restoreSnapshot("db", 1))
        .hasMessageContaining("mounted for writing by 'w'");
    bench.runSeconds(11);
    assertThat(bench.plane.operator().restoreSnapshot("db", 1).state()).isEqualTo("RESTORING");
    bench.ask(new AcquireWriter(bench.nextRequest(), volume, "x", true));
    assertThat(((Refusal) bench.onlyReply()).message()).contains("being restored");
    bench.restart();
    bench.run(6);
    assertThat(list().getFirst().state()).isEqualTo("READY");
    assertThat(bench.servers.log.stream().filter(line -> line.startsWith("restore"))).hasSize(3);
    assertThat(find("db").epoch()).isGreaterThan(epoch);
    assertThat(find("db").writer()).isEmpty();
    int restore = find("db").snapshot();
    assertThat(RestoreCount.before(restore)).isEqualTo(1);
    assertThat(RestoreCount.before(restore - 1)).isZero();
    assertThat(create("").number()).isEqualTo(restore + 1);
  }

  /** A write that knows the restore's number makes a chunk believe that it was restored. */
  @Test
  void noChunkIsRestoredWhileAnyOfThemCanBeWritten() {
    create("");
    bench.run(4);
    List<Integer> voters = bench.voters(volume, 1);
    voters.subList(0, 2).forEach(node -> bench.servers.node(node).up = false);
    bench.plane.operator().restoreSnapshot("db", 1);
    bench.runSeconds(4);
    assertThat(bench.servers.log).noneMatch(line -> line.startsWith("restore"));
    assertThat(find("db").snapshot()).isEqualTo(1);
    bench.restart();
    voters.forEach(node -> bench.servers.node(node).up = true);
    group(2).snapshots.clear(); // it refuses
    bench.runSeconds(10);
    assertThat(bench.servers.log.stream().filter(line -> line.startsWith("restore"))).hasSize(2);
    assertThat(list().getFirst().state()).isEqualTo("RESTORING");
    long told = find("db").epoch();
    for (int chunk = 0; chunk < 3; chunk++) {
      assertThat(epoch(chunk)).isGreaterThan(told);
    }
    group(2).snapshots.add(1);
    bench.runSeconds(10);
    assertThat(list().getFirst().state()).isEqualTo("READY");
    assertThat(find("db").epoch()).isEqualTo(epoch(0));
  }

  private long epoch(int chunk) {
    ChunkId id = new ChunkId(volume, chunk);
    return bench.servers.node(group(chunk).leader).replicas.get(id).epoch;
  }

  @Test
  void aCloneIsPlacedOnItsParentsNodesAndPinsTheSnapshot() {
    create("");
    bench.run(4);
    VolumeView clone = bench.plane.operator().cloneSnapshot("db", 1, "copy");
    assertThat(clone.sizeBytes()).isZero();
    bench.run(4);
    VolumeInfo made = find("copy");
    assertThat(made.sizeBytes()).isEqualTo(find("db").sizeBytes());
    assertThat(made.parent()).isEqualTo(volume);
    for (int chunk = 0; chunk < 3; chunk++) {
      assertThat(bench.voters(made.id(), chunk)).isEqualTo(bench.voters(volume, chunk));
    }
    assertThat(bench.plane.operator().cloneSnapshot("db", 1, "copy").id()).isEqualTo(made.id());
    assertThatThrownBy(() -> bench.plane.operator().deleteSnapshot("db", 1))
        .hasMessageContaining("'copy' was cloned from it");
    bench.restart();
    bench.run(4);
    assertThat(list().getFirst().clones()).isEqualTo("'copy'");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCloneDoesNotWaitForAnAbsentNodeAndIsRepairedWhenItReturns(boolean diskFailed) {
    create("");
    bench.run(4);
    FakeChunkServers.Node absent = bench.servers.node(bench.voters(volume, 0).getFirst());
    absent.up = diskFailed;
    absent.disk = diskFailed ? DiskState.FAILED : DiskState.HEALTHY;
    bench.runSeconds(5);
    bench.plane.operator().cloneSnapshot("db", 1, "copy");
    bench.runSeconds(5);
    assertThat(find("copy").sizeBytes()).isEqualTo(find("db").sizeBytes());

    absent.up = true;
    absent.disk = DiskState.HEALTHY;
    bench.runSeconds(120);
    assertThat(bench.plane.operator().cluster().healthy()).isEqualTo(6);
  }

  @Test
  void aCloneWaitsForAMajority() {
    create("");
    bench.run(4);
    bench.voters(volume, 0).subList(0, 2).forEach(node -> bench.servers.node(node).up = false);
    bench.runSeconds(5);
    bench.plane.operator().cloneSnapshot("db", 1, "copy");
    bench.runSeconds(20);
    assertThat(find("copy").sizeBytes()).isZero();
  }

  @Test
  void chunksAreNotMovedWhileTheyAreCloned() {
    create("");
    bench.run(4);
    int leaving = bench.voters(volume, 0).getFirst();
    bench.servers.behindWithSnapshots = leaving;
    bench.plane.operator().cloneSnapshot("db", 1, "copy");
    bench.plane.operator().decommission(leaving);
    bench.runSeconds(20);
    bench.servers.behindWithSnapshots = 0;
    bench.runSeconds(5);
    assertThat(find("copy").sizeBytes()).isEqualTo(find("db").sizeBytes());
    bench.runSeconds(60);
    assertThat(bench.voters(volume, 0)).doesNotContain(leaving);
  }

  @Test
  void aClonesEpochsStartAboveItsParents() {
    bench.ask(new AcquireWriter(bench.nextRequest(), volume, "w", false));
    bench.run(2);
    long epoch = ((WriterReply) bench.onlyReply()).epoch();
    create("");
    bench.run(4);
    bench.plane.operator().cloneSnapshot("db", 1, "copy");
    bench.run(4);
    assertThat(find("copy").epoch()).isGreaterThan(epoch);
    assertThat(find("copy").writer()).isEmpty();
    assertThat(find("db").writer()).isEqualTo("w");
  }

  @Test
  void aVolumeThatHasGrownIsNotRestored() {
    create("");
    bench.run(4);
    bench.ask(new GrowVolume(bench.nextRequest(), "db", 5 * FakeChunkServers.CHUNK_BYTES));
    bench.run(4);
    bench.onlyReply();
    assertThatThrownBy(() -> bench.plane.operator().restoreSnapshot("db", 1))
        .hasMessageContaining("has grown");
    bench.plane.operator().deleteSnapshot("db", 1);
    bench.run(4);
    assertThat(list()).isEmpty();
  }

  @Test
  void unknownVolumesAndSnapshotsAreRefusedByName() {
    assertThatThrownBy(() -> bench.plane.operator().createSnapshot("no", ""))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.status()).isEqualTo(CtrlStatus.NOT_FOUND))
        .hasMessageContaining("'no'");
    assertThatThrownBy(() -> bench.plane.operator().deleteSnapshot("db", 7))
        .hasMessageContaining("no snapshot 7");
    create("");
    assertThatThrownBy(() -> bench.plane.operator().cloneSnapshot("db", 1, "copy"))
        .hasMessageContaining("TAKING, not READY");
  }

  /** The last chunk has replied by then, so no further reply triggers the save. */
  @Test
  void failedSavesAreRetriedWhenTheStoreReturns() {
    CtrlStore store = bench.store;
    AtomicBoolean away = new AtomicBoolean();
    bench.store =
        (CtrlStore)
            Proxy.newProxyInstance(
                CtrlStore.class.getClassLoader(),
                new Class<?>[] {CtrlStore.class},
                (proxy, method, arguments) -> {
                  if (away.get()) {
                    throw new StoreException("the database is away", null);
                  }
                  return method.invoke(store, arguments);
                });
    bench.restart();
    bench.run(4);
    create("");
    briefStoreOutage(away);
    bench.run(2);
    assertThat(list().getFirst().state()).isEqualTo("READY");
    bench.plane.operator().restoreSnapshot("db", 1);
    briefStoreOutage(away); // when no chunk can be written any more
    bench.plane.tick();
    assertThat(list().getFirst().state()).isEqualTo("RESTORING");
    briefStoreOutage(away); // when all are restored
    bench.run(2);
    assertThat(list().getFirst().state()).isEqualTo("READY");
  }

  private void briefStoreOutage(AtomicBoolean away) {
    away.set(true);
    assertThatThrownBy(() -> bench.run(4)).isInstanceOf(StoreException.class);
    away.set(false);
  }

  private SnapshotView create(String name) {
    return bench.plane.operator().createSnapshot("db", name);
  }

  private List<SnapshotView> list() {
    return bench.plane.operator().snapshots("db");
  }

  private FakeChunkServers.Group group(int chunk) {
    return bench.servers.group(new ChunkId(volume, chunk));
  }

  private VolumeInfo find(String name) {
    bench.ask(new FindVolume(bench.nextRequest(), name));
    return ((VolumeReply) bench.onlyReply()).volume();
  }
}
