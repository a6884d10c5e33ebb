package io.polarj.polarctrl.raft;

import static io.polarj.polarctrl.raft.StoreCluster.SNAPSHOT_INTERVAL;
import static io.polarj.polarctrl.raft.StoreCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.StoreException;
import io.polarj.polarctrl.view.StoreView.State;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Three instances under faults. Every test also checks that two never answer at once. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("heavy")
final class ReplicatedStoreTest {
  private StoreCluster cluster;
  private StoreOwners owners;

  @BeforeEach
  void start(@TempDir Path root) {
    cluster = new StoreCluster(root, "a", "b", "c");
    owners = new StoreOwners(cluster);
    owners.start("a", "b", "c");
    saveEpoch(1);
    awaitReplicating();
  }

  @AfterEach
  void stop() {
    try (StoreCluster _ = cluster) {
      owners.close();
    }
  }

  @Test
  void aPartitionedOwnerIsFencedAndAnIsolatedOneHandsOver() {
    String old = owners.awaitOwner();
    CtrlStore deposed = owners.storeOf(old);
    owners.stalled.add(old);
    cluster.partition(old);
    assertThatThrownBy(() -> deposed.saveVolume(volume(99))).isInstanceOf(StoreException.class);
    owners.awaitOwnerOtherThan(old);
    saveEpoch(2);

    cluster.heal(old);
    owners.stalled.remove(old);
    moveOwnershipTo(old);
    assertThat(deposed.current()).isFalse();
    assertThatThrownBy(() -> deposed.saveVolume(volume(99))).hasMessageContaining("no longer owns");
    assertThat(epoch()).isEqualTo(2);
  }

  @Test
  void anInstanceThatLostItsLogDoesNotVoteAndIsThenReplaced() {
    owners.crash("c");
    saveEpoch(2); // Only a and b have this.
    owners.crash("a");
    owners.crash("b");
    cluster.wipe("b");
    owners.start("b", "c");
    owners.assertNoOwner();
    assertThat(cluster.instance("c", "b").state()).isEqualTo(State.EMPTY);

    owners.start("a");
    awaitReplicating();
    owners.crash("a");
    assertThat(epoch()).isEqualTo(2);
    saveEpoch(3);
  }

  @Test
  void theLogIsBoundedAndALaggingMemberReceivesASnapshot() {
    owners.crash("c");
    int last = 20 * SNAPSHOT_INTERVAL;
    for (int epoch = 2; epoch <= last; epoch++) {
      saveEpoch(epoch);
    }
    eventually()
        .ignoreException(UncheckedIOException.class) // A purge may overlap the listing.
        .untilAsserted(() -> {
          assertThat(files("a", "log_")).hasSizeLessThanOrEqualTo(3);
          assertThat(files("a", "snapshot.")).hasSizeLessThanOrEqualTo(4);
        });

    owners.start("c");
    moveOwnershipTo("c");
    assertThat(epoch()).isEqualTo(last);

    List.of("a", "b", "c").forEach(owners::crash);
    owners.start("b", "c");
    assertThat(epoch()).isEqualTo(last);
  }

  @Test
  void aDamagedDirectoryIsReportedAndRebuiltOnceItIsRemoved() throws IOException {
    owners.stop("c");
    for (Path segment : files("c", "log_")) {
      Files.delete(segment);
    }
    owners.start("c");
    awaitFailure("c", "a part of its Raft log is missing");
    saveEpoch(2);

    cluster.wipe("c");
    awaitReplicating();
    moveOwnershipTo("c");
    assertThat(epoch()).isEqualTo(2);
  }

  @Test
  void anOwnerWhoseDirectoryDisappearsIsSucceededAndRejoins() {
    String old = owners.awaitOwner();
    cluster.wipe(old);
    owners.awaitOwnerOtherThan(old);
    saveEpoch(2);
    moveOwnershipTo(old);
    assertThat(epoch()).isEqualTo(2);
  }

  @Test
  void aHostIsAddedAndTheOwnerRemoved() {
    assertRefused(store -> store.add("d"), "lists no host d");
    assertRefused(store -> store.remove("d"), "d is not a member");
    cluster.topology("a", "b", "c", "d");
    owners.stop("a", "b", "c");
    owners.start("a", "b");
    assertRefused(store -> store.add("d"), "it does not respond");
    assertRefused(store -> store.remove("a"), "no majority");

    owners.start("c", "d");
    eventually().until(() -> cluster.instance("a", "d").state() == State.JOINING);
    change(store -> store.add("d"), "d", true);
    moveOwnershipTo("a");
    change(store -> store.remove("a"), "a", false);

    saveEpoch(1); // Commits the end of the change, whichever member leads now.
    owners.crash("a");
    owners.crash("b");
    saveEpoch(2); // c and d are a majority.
  }

  @Test
  void aNewStoreIsCreatedOnlyAfterEveryCopyIsGone() {
    List.of("a", "b", "c").forEach(owners::crash);
    cluster.wipe("a");
    cluster.wipe("b");
    owners.start("a", "b");
    owners.assertNoOwner();
    assertThat(cluster.instance("a", "a").state()).isEqualTo(State.EMPTY);

    cluster.wipe("c");
    owners.start("c");
    assertThat(owners.store().load().volumes()).isEmpty();
  }

  private static VolumeInfo volume(long epoch) {
    return new VolumeInfo(1, "v", 0, 0, 1 << 20, 3, epoch, "w");
  }

  private void saveEpoch(long epoch) {
    owners.write(store -> store.saveVolume(volume(epoch)));
  }

  private long epoch() {
    return owners.store().load().volumes().getFirst().epoch();
  }

  private void moveOwnershipTo(String host) {
    Stream.of("a", "b", "c", "d")
        .filter(other -> !other.equals(host))
        .forEach(owners.isolated::add);
    eventually().until(() -> host.equals(owners.current()));
    owners.isolated.clear();
  }

  private void awaitReplicating() {
    eventually()
        .untilAsserted(() ->
            assertThat(cluster.store(owners.awaitOwner()).instances())
                .allMatch(it -> it.member() && it.replicating() && it.appliedIndex() > 0));
  }

  private void awaitFailure(String host, String message) {
    eventually()
        .untilAsserted(() ->
            assertThat(cluster.instance(owners.awaitOwner(), host).message()).contains(message));
  }

  private void assertRefused(Consumer<ReplicatedStore> change, String message) {
    eventually()
        .untilAsserted(() ->
            assertThatThrownBy(() -> change.accept(cluster.store(owners.awaitOwner())))
                .hasMessageContaining(message));
  }

  private void change(Consumer<ReplicatedStore> change, String host, boolean member) {
    eventually()
        .ignoreException(RefusedException.class)
        .until(() -> {
          String owner = owners.awaitOwner();
          if (cluster.instance(owner, host).member() == member) {
            return true;
          }
          change.accept(cluster.store(owner));
          return false;
        });
  }

  private List<Path> files(String host, String prefix) throws IOException {
    try (Stream<Path> all = Files.walk(cluster.directory(host))) {
      return all.filter(file -> file.getFileName().toString().startsWith(prefix)).toList();
    }
  }
}
