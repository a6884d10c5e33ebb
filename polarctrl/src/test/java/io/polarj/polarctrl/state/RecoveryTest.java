package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.polarctrl.jdbc.JdbcCtrlStore;
import io.polarj.polarctrl.protocol.AcquireWriter;
import io.polarj.polarctrl.protocol.CreateVolume;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.FindVolume;
import io.polarj.polarctrl.protocol.GrowVolume;
import io.polarj.polarctrl.protocol.Refusal;
import io.polarj.polarctrl.protocol.RenewWriter;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.protocol.VolumeReply;
import io.polarj.polarctrl.protocol.WriterReply;
import io.polarj.polarctrl.store.MemoryCtrlStore;
import io.polarj.polarctrl.view.RecoveryView;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.IoCounters;
import io.polarj.storage.protocol.VolumeLabel;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A control plane that has lost its store, while the ChunkServers keep their data. */
final class RecoveryTest {
  private final MoveBench bench = new MoveBench(4);

  private void loseDatabase() {
    bench.store = new MemoryCtrlStore();
    bench.restart();
    bench.runSeconds(5);
  }

  private VolumeInfo find(String name) {
    bench.ask(new FindVolume(bench.nextRequest(), name));
    return ((VolumeReply) bench.onlyReply()).volume();
  }

  private long acquire(long volume, String owner, boolean force) {
    bench.ask(new AcquireWriter(bench.nextRequest(), volume, owner, force));
    bench.run(2);
    return ((WriterReply) bench.onlyReply()).epoch();
  }

  private RecoveryView recover() {
    return bench.plane.operator().recover(true, Map.of());
  }

  @Test
  void volumesMembersAndEpochsComeBackFromTheReports() {
    long volume = bench.volume("db", 3);
    bench.volume("other", 1);
    acquire(volume, "w", false);
    long epoch = acquire(volume, "w", false);
    bench.plane.operator().decommission(bench.voters(volume, 0).getFirst());
    bench.runSeconds(60);
    List<Integer> moved = bench.voters(volume, 0);
    VolumeInfo before = find("db");
    loseDatabase();
    RecoveryView checked = bench.plane.operator().recover(false, Map.of());
    assertThat(checked.problems()).isEmpty();
    assertThat(bench.plane.operator().volumes()).isEmpty();
    assertThat(recover().applied()).isTrue();
    VolumeInfo after = find("db");
    assertThat(after.sizeBytes()).isEqualTo(before.sizeBytes());
    assertThat(after.replicas()).isEqualTo(3);
    assertThat(after.id()).isEqualTo(volume);
    assertThat(after.epoch()).isEqualTo(epoch);
    assertThat(find("other").chunks()).isEqualTo(1);
    bench.restart();
    bench.runSeconds(5);
    assertThat(bench.plane.operator().cluster().healthy()).isEqualTo(4);
    assertThat(bench.plane.operator().cluster().unknownChunks()).isZero();
    assertThat(bench.plane.operator().chunks("db").getFirst().replicas())
        .extracting("node")
        .containsExactlyInAnyOrderElementsOf(moved);
    assertThat(acquire(volume, "x", true)).isEqualTo(epoch + 1);
    int from = bench.voters(volume, 0).getFirst();
    assertThat(bench.plane.operator().move(volume + ".0", from, 0).id()).isGreaterThan(10_000);
  }

  /** A ChunkServer that was down may still hold replicas of the deleted volume. */
  @Test
  void deletedVolumeIdIsNotReusedAfterTheLossOfTheStore() {
    bench.volume("db", 1);
    long deleted = bench.volume("gone", 1);
    bench.servers.deletedVolumes.add(deleted);
    bench.plane.operator().deleteVolume("gone", false);
    bench.runSeconds(5);
    loseDatabase();
    recover();
    bench.restart();
    assertThat(bench.volume("new", 1)).isGreaterThan(deleted);
  }

  @Test
  void liveWriterKeepsItsVolumeThroughTheLossOfTheStore() {
    long volume = bench.volume("db", 2);
    long epoch = acquire(volume, "w", false);
    loseDatabase();
    recover();
    bench.ask(new AcquireWriter(bench.nextRequest(), volume, "thief", false));
    assertThat(bench.onlyReply().status()).isEqualTo(CtrlStatus.WRITER_BUSY);
    bench.ask(new RenewWriter(bench.nextRequest(), volume, "w", epoch - 1));
    assertThat(bench.onlyReply().status()).isEqualTo(CtrlStatus.STALE_EPOCH);
    bench.ask(new RenewWriter(bench.nextRequest(), volume, "w", epoch));
    assertThat(bench.onlyReply()).isInstanceOf(WriterReply.class);
    assertThat(find("db").writer()).isEqualTo("w");
  }

  @Test
  void noVolumeIsCreatedWhileUnknownChunksExist() {
    bench.volume("db", 1);
    loseDatabase();
    bench.ask(new CreateVolume(bench.nextRequest(), "db", 1 << 20, 1 << 20, 3));
    assertThat(bench.onlyReply().status()).isEqualTo(CtrlStatus.NEEDS_RECOVERY);
    assertThat(bench.plane.operator().cluster().unknownChunks()).isEqualTo(1);
    assertThat(bench.plane.operator().cluster().message()).contains("polarj ctl recover");
  }

  @Test
  void chunkInDoubtKeepsItsVolumeFromBeingRebuilt() {
    long volume = bench.volume("db", 2);
    List<Integer> voters = bench.voters(volume, 1);
    bench.servers.node(voters.get(0)).up = false;
    bench.servers.node(voters.get(1)).up = false;
    loseDatabase();
    RecoveryView found = recover();
    assertThat(found.problems()).anyMatch(problem -> problem.contains("start the ChunkServers"));
    assertThat(bench.plane.operator().volumes()).isEmpty();
    bench.servers.restart(voters.get(0));
    bench.runSeconds(5);
    assertThat(recover().problems()).isEmpty();
    assertThat(find("db").epoch()).isZero();
  }

  @Test
  void incompleteVolumeIsRecoveredOnRequest() {
    bench.servers.add(5);
    bench.servers.add(6);
    long volume = bench.volume("db", 2);
    assertThat(bench.voters(volume, 0)).doesNotContainAnyElementsOf(bench.voters(volume, 1));
    long epoch = acquire(volume, "w", false);
    List<Integer> gone = List.copyOf(bench.voters(volume, 1));
    gone.forEach(node -> bench.servers.node(node).up = false);
    bench.servers.restart(gone.getFirst());
    loseDatabase();
    assertThat(recover().problems()).anyMatch(problem -> problem.contains("--incomplete"));
    assertThat(bench.plane.operator().volumes()).isEmpty();
    bench.plane.operator().recover(true, Map.of(), Set.of(volume));
    bench.restart();
    bench.runSeconds(5);
    assertThat(find("db").sizeBytes()).isEqualTo(2 << 20);
    assertThat(bench.plane.operator().cluster().unavailable()).isEqualTo(1);
    assertThat(bench.plane.operator().cluster().healthy()).isEqualTo(1);
    bench.ask(new AcquireWriter(bench.nextRequest(), volume, "x", true));
    bench.run(4);
    assertThat(bench.replies).as("the chunk in doubt has not taken the epoch").isEmpty();
    gone.forEach(bench.servers::restart);
    bench.runSeconds(5);
    assertThat(((WriterReply) bench.onlyReply()).epoch()).isEqualTo(epoch + 1);
    assertThat(bench.plane.operator().cluster().healthy()).isEqualTo(2);
  }

  @Test
  void unreportedChunkIsAdoptedWhenItReturns() {
    long volume = bench.volume("db", 2);
    ChunkId chunk = new ChunkId(volume, 0);
    NavigableMap<Integer, FakeChunkServers.Replica> taken = new TreeMap<>();
    bench.voters(volume, 0).forEach(node -> taken.put(node, replicas(node).remove(chunk)));
    bench.store = JdbcCtrlStore.open("jdbc:h2:mem:recovery", FakeChunkServers.CLUSTER);
    bench.restart();
    bench.runSeconds(5);
    bench.plane.operator().recover(true, Map.of(), Set.of(volume));
    bench.restart();
    bench.runSeconds(5);
    assertThat(bench.plane.operator().cluster().unavailable()).isEqualTo(1);
    taken.forEach((node, replica) -> replicas(node).put(chunk, replica));
    bench.runSeconds(5);
    assertThat(bench.plane.operator().cluster().healthy()).isEqualTo(2);
    bench.store.close();
  }

  @Test
  void unreportedChunkBlocksOnlyItsOwnVolume() {
    long volume = bench.volume("db", 2);
    long other = bench.volume("other", 1);
    ChunkId chunk = new ChunkId(volume, 0);
    NavigableMap<Integer, FakeChunkServers.Replica> taken = new TreeMap<>();
    bench.voters(volume, 0).forEach(node -> taken.put(node, replicas(node).remove(chunk)));
    loseDatabase();
    bench.plane.operator().recover(true, Map.of(), Set.of(volume));
    bench.ask(new AcquireWriter(bench.nextRequest(), volume, "w", true));
    bench.runSeconds(60);
    assertThat(bench.onlyReply().status()).isEqualTo(CtrlStatus.TIMED_OUT);
    assertThat(acquire(other, "w", true)).isEqualTo(1);
    bench.ask(new AcquireWriter(bench.nextRequest(), volume, "w", true));
    bench.run(2);
    taken.forEach((node, replica) -> replicas(node).put(chunk, replica));
    bench.runSeconds(5);
    assertThat(bench.onlyReply()).isInstanceOf(WriterReply.class);
  }

  @Test
  void cloneIsNotDetachedWhileAChunkIsUnreported() {
    bench.volume("db", 2);
    bench.plane.operator().createSnapshot("db", "");
    bench.run(4);
    long clone = bench.plane.operator().cloneSnapshot("db", 1, "copy").id();
    bench.run(4);
    ChunkId chunk = new ChunkId(clone, 0);
    bench.voters(clone, 0).forEach(node -> replicas(node).remove(chunk));
    loseDatabase();
    bench.plane.operator().recover(true, Map.of(), Set.of(clone));
    bench.plane.operator().detach("copy");
    bench.runSeconds(10);
    assertThat(find("copy").parent()).isPositive();
  }

  private NavigableMap<ChunkId, FakeChunkServers.Replica> replicas(int node) {
    return bench.servers.node(node).replicas;
  }

  @Test
  void snapshotsAndClonesComeBackFromTheReports() {
    long volume = bench.volume("db", 1);
    bench.plane.operator().createSnapshot("db", "early");
    bench.run(4);
    bench.ask(new GrowVolume(bench.nextRequest(), "db", 2 << 20));
    bench.run(4);
    bench.onlyReply();
    bench.plane.operator().createSnapshot("db", "late");
    bench.run(4);
    bench.plane.operator().cloneSnapshot("db", 2, "copy");
    bench.run(6);
    loseDatabase();
    assertThat(recover().problems()).isEmpty();
    bench.restart();
    bench.runSeconds(3);
    var snapshots = bench.plane.operator().snapshots("db");
    assertThat(snapshots).extracting("number").containsExactly(1, 2);
    assertThat(snapshots).extracting("state").containsExactly("READY", "READY");
    assertThat(snapshots).extracting("sizeBytes").containsExactly(1L << 20, 2L << 20);
    assertThat(snapshots.getLast().clones()).isEqualTo("'copy'");
    assertThat(find("copy").parent()).isEqualTo(volume);
    assertThat(bench.plane.operator().createSnapshot("db", "next").number()).isEqualTo(3);
  }

  /** Otherwise the first writer would find a mix of two contents, and make it permanent. */
  @Test
  void interruptedRestoreIsCompleted() {
    long volume = bench.volume("db", 3);
    for (int i = 0; i < 2; i++) {
      bench.plane.operator().createSnapshot("db", "");
      bench.runSeconds(2);
    }
    bench.plane.operator().restoreSnapshot("db", 2);
    bench.runSeconds(2);
    ChunkId last = new ChunkId(volume, 2);
    bench.servers.group(last).snapshots.clear(); // it refuses
    bench.plane.operator().restoreSnapshot("db", 1);
    bench.runSeconds(2);
    bench.servers.group(last).snapshots.addAll(List.of(1, 2));
    loseDatabase();
    assertThat(recover().problems()).isEmpty();
    assertThat(bench.plane.operator().snapshots("db"))
        .extracting("state")
        .containsExactly("RESTORING", "READY");
    bench.ask(new AcquireWriter(bench.nextRequest(), volume, "w", true));
    assertThat(((Refusal) bench.onlyReply()).message()).contains("being restored");
    bench.runSeconds(5);
    assertThat(bench.servers.log).endsWith("restore " + last + " to 1");
    assertThat(bench.plane.operator().snapshots("db"))
        .extracting("state")
        .containsExactly("READY", "READY");
    assertThat(acquire(volume, "w", false)).isPositive();
  }

  @Test
  void namesAndTimesOfSnapshotsComeBackFromTheReports() {
    bench.volume("db", 2);
    for (String name : List.of("monday", "", "before the upgrade")) {
      bench.plane.operator().createSnapshot("db", name);
      bench.run(4);
    }
    bench.plane.operator().deleteSnapshot("db", 2);
    bench.run(4);
    var before = bench.plane.operator().snapshots("db");
    bench.store = new MemoryCtrlStore();
    bench.restart();
    bench.run(1);
    RecoveryView early = recover();
    assertThat(early.problems()).anyMatch(problem -> problem.contains("all its snapshots yet"));
    assertThat(bench.plane.operator().volumes()).isEmpty();
    bench.runSeconds(5);
    assertThat(recover().problems()).isEmpty();
    assertThat(bench.plane.operator().snapshots("db")).isEqualTo(before);
    bench.restart();
    assertThat(bench.plane.operator().snapshots("db")).isEqualTo(before);
  }

  @Test
  void newReplicaLearnsTheNamesOfSnapshots() {
    long volume = bench.volume("db", 1);
    bench.plane.operator().createSnapshot("db", "monday");
    bench.run(1);
    bench.restart(); // No replica has received the name yet.
    bench.run(4);
    var before = bench.plane.operator().snapshots("db");
    int away = bench.voters(volume, 0).getFirst();
    bench.plane.operator().decommission(away);
    bench.runSeconds(60);
    int added = bench.voters(volume, 0).getLast();
    ChunkId chunk = new ChunkId(volume, 0);
    for (int node : bench.voters(volume, 0)) {
      if (node != added) {
        replicas(node).get(chunk).names.clear();
      }
    }
    loseDatabase();
    recover();
    assertThat(bench.voters(volume, 0)).doesNotContain(away);
    assertThat(bench.plane.operator().snapshots("db")).isEqualTo(before);
  }

  @Test
  void snapshotWithoutAStoredNameIsRecoveredUnnamed() {
    long volume = bench.volume("db", 1);
    bench.plane.operator().createSnapshot("db", "monday");
    bench.run(4);
    ChunkId chunk = new ChunkId(volume, 0);
    bench.voters(volume, 0).forEach(node -> replicas(node).get(chunk).names.clear());
    loseDatabase();
    assertThat(recover().problems()).isEmpty();
    assertThat(bench.plane.operator().snapshots("db"))
        .extracting("name")
        .containsExactly("found again");
  }

  @Test
  void gapInTheReportedChunksIsDetected() {
    long volume = bench.volume("db", 2);
    bench.servers.nodes.values().forEach(node -> node.replicas.remove(new ChunkId(volume, 0)));
    loseDatabase();
    assertThat(recover().problems())
        .anyMatch(problem -> problem.contains("not reported by any ChunkServer"));
    assertThat(bench.plane.operator().volumes()).isEmpty();
  }

  @Test
  void growthThatWasNotFinishedIsFinishedAfterwards() {
    long volume = bench.volume("db", 1);
    bench.ask(new GrowVolume(bench.nextRequest(), "db", 2 << 20));
    FakeChunkServers.Sent first = bench.servers.inFlight.getFirst();
    bench.servers.inFlight.clear();
    bench.servers.inFlight.add(first);
    bench.servers.deliver(bench.plane);
    bench.store = new MemoryCtrlStore();
    bench.restart();
    bench.runSeconds(5);
    RecoveryView found = bench.plane.operator().recover(false, Map.of());
    assertThat(found.problems()).isEmpty();
    assertThat(found.volumes().getFirst().sizeBytes()).isEqualTo(1 << 20);
    assertThat(found.volumes().getFirst().targetBytes()).isEqualTo(2 << 20);
    recover();
    bench.runSeconds(5);
    assertThat(find("db").complete()).isTrue();
    assertThat(find("db").sizeBytes()).isEqualTo(2 << 20);
    assertThat(bench.voters(volume, 1)).hasSize(3);
  }

  @Test
  void volumeWithoutALabelIsRebuiltUnderAGivenName() {
    long volume = bench.labelled(VolumeLabel.UNKNOWN);
    loseDatabase();
    assertThat(recover().problems()).anyMatch(problem -> problem.contains("--name " + volume));
    bench.plane.operator().recover(true, Map.of(volume, "found"));
    assertThat(find("found").replicas()).isEqualTo(3);
  }

  @Test
  void ratesOfIoAreTheDifferencesOfCounters() {
    long volume = bench.volume("db", 1);
    ChunkId chunk = new ChunkId(volume, 0);
    int leader = bench.servers.group(chunk).leader;
    for (int half = 0; half < 40; half++) {
      bench.servers.node(leader).replicas.get(chunk).io =
          new IoCounters(50L * half, 4096L * 50 * half, 5_000L * half, 0, 0, 0);
      bench.run(1);
    }
    var io = bench.plane.operator().volumes().getFirst().io();
    assertThat(io.readsPerSecond()).isEqualTo(100.0);
    assertThat(io.readLatencyMicros()).isEqualTo(100.0);
    assertThat(io.writesPerSecond()).isZero();
    assertThat(bench.plane.operator().nodes().get(leader - 1).io().readsPerSecond())
        .isEqualTo(100.0);
    bench.servers.node(leader).replicas.get(chunk).io = IoCounters.ZERO;
    bench.run(1);
    assertThat(bench.plane.operator().volumes().getFirst().io().readsPerSecond()).isZero();
  }

  @Test
  void ownerCannotUseTheNameOfTheUnknownWriter() {
    long volume = bench.volume("db", 1);
    bench.ask(new AcquireWriter(bench.nextRequest(), volume, "?", false));
    assertThat(bench.onlyReply().status()).isEqualTo(CtrlStatus.INVALID);
    assertThatThrownBy(() -> bench.plane.operator().chunks("none"))
        .hasMessageContaining("no volume 'none'");
  }
}
