package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.polarctrl.jdbc.JdbcCtrlStore;
import io.polarj.polarctrl.protocol.AcquireWriter;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.store.MemoryCtrlStore;
import io.polarj.polarctrl.store.StoreChange;
import io.polarj.polarctrl.view.VolumeView;
import io.polarj.storage.protocol.ChunkId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Deleting volumes, and detaching their clones first. */
final class VolumeDeletionTest {
  private final MoveBench bench = new MoveBench(4);
  private final long volume = bench.volume("db", 3);

  private void delete(String name, long id) {
    bench.servers.deletedVolumes.add(id);
    bench.plane.operator().deleteVolume(name, false);
  }

  private long replicas(long id) {
    return bench.servers.nodes.values().stream()
        .flatMap(node -> node.replicas.keySet().stream())
        .filter(chunk -> chunk.volume() == id)
        .count();
  }

  private VolumeView view(String name) {
    return bench.plane.operator().volumes().stream()
        .filter(view -> view.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void replicasOfADeletedVolumeAreDeletedWhenTheirNodeIsUp() {
    long other = bench.volume("other", 1);
    int away = bench.voters(volume, 0).getFirst();
    bench.servers.node(away).up = false;
    delete("db", volume);
    bench.runSeconds(5);
    assertThat(replicas(volume))
        .isEqualTo(
            bench.servers.node(away).replicas.keySet().stream()
                .filter(chunk -> chunk.volume() == volume)
                .count());
    bench.restart();
    bench.servers.restart(away);
    bench.runSeconds(10);
    assertThat(replicas(volume)).isZero();
    assertThat(replicas(other)).isEqualTo(3);
    assertThat(bench.plane.operator().cluster().leftovers()).isZero();
    assertThat(bench.plane.operator().cluster().unknownChunks()).isZero();
  }

  @Test
  void deletedVolumeIdIsNeverReused() {
    long newest = bench.volume("newest", 1);
    delete("newest", newest);
    bench.runSeconds(5);
    bench.restart();
    assertThat(bench.volume("newest", 1)).isGreaterThan(newest);
    bench.runSeconds(5);
    assertThat(replicas(newest)).isZero();
  }

  @Test
  void unacknowledgedDeletionAdmitsNoWriterAndBlocksNoRepair() {
    MoveBench unsure = new MoveBench(4);
    unsure.store = JdbcCtrlStore.open("jdbc:h2:mem:unsure", FakeChunkServers.CLUSTER);
    unsure.start();
    long id = unsure.volume("db", 1);
    unsure.volume("other", 4);
    unsure.store.save(new StoreChange().deleted(id)); // and the answer was lost
    unsure.ask(new AcquireWriter(unsure.nextRequest(), id, "w", false));
    assertThat(unsure.onlyReply().status()).isEqualTo(CtrlStatus.ERROR);
    unsure.loseByOrder(unsure.voters(id, 0).getFirst());
    unsure.runSeconds(60);
    assertThat(unsure.plane.operator().cluster().healthy()).isEqualTo(4);
    assertThat(unsure.plane.operator().cluster().message()).contains("delete it again");
    unsure.servers.deletedVolumes.add(id);
    unsure.plane.operator().deleteVolume("db", false);
    assertThat(unsure.plane.operator().volumes()).extracting("name").containsExactly("other");
    unsure.store.close();
  }

  @Test
  void volumeWithAWriterIsNotDeletedUnlessForced() {
    bench.ask(new AcquireWriter(bench.nextRequest(), volume, "w", false));
    bench.run(2);
    bench.replies.clear();
    assertThatThrownBy(() -> bench.plane.operator().deleteVolume("db", false))
        .hasMessageContaining("mounted for writing by 'w'");
    bench.servers.deletedVolumes.add(volume);
    bench.plane.operator().deleteVolume("db", true);
    bench.runSeconds(3);
    assertThat(replicas(volume)).isZero();
  }

  @Test
  void plansForADeletedVolumeEndWithIt() {
    bench.servers.learnersCatchUp = false;
    bench.plane.operator().decommission(bench.voters(volume, 0).getFirst());
    bench.runSeconds(5);
    assertThat(bench.open()).isNotEmpty();
    delete("db", volume);
    bench.runSeconds(5);
    assertThat(bench.open()).isEmpty();
    assertThat(replicas(volume)).isZero();
  }

  @Test
  void parentIsDeletedOnlyAfterItsCloneWasDetached() {
    bench.plane.operator().createSnapshot("db", "");
    bench.run(4);
    bench.plane.operator().cloneSnapshot("db", 1, "copy");
    bench.run(4);
    assertThat(view("copy").parent()).isEqualTo("db");
    assertThat(view("copy").attached()).isEqualTo(9);
    assertThatThrownBy(() -> bench.plane.operator().deleteVolume("db", false))
        .hasMessageContaining("detach or delete the clone");
    int away = bench.voters(volume, 0).getFirst();
    bench.servers.node(away).up = false;
    bench.plane.operator().detach("copy");
    bench.runSeconds(5);
    assertThat(view("copy").parent()).isEqualTo("db");
    bench.restart();
    bench.servers.restart(away);
    bench.runSeconds(5);
    assertThat(view("copy").parent()).isEmpty();
    assertThat(view("copy").attached()).isZero();
    delete("db", volume);
    bench.runSeconds(5);
    assertThat(replicas(volume)).isZero();
    assertThat(bench.plane.operator().cluster().healthy()).isEqualTo(3);
  }

  @Test
  void unknownChunksCanBeForgotten() {
    bench.store = new MemoryCtrlStore();
    bench.restart();
    bench.runSeconds(5);
    assertThat(bench.plane.operator().cluster().unknownChunks()).isEqualTo(3);
    bench.servers.deletedVolumes.add(volume);
    bench.plane.operator().forget(volume);
    bench.runSeconds(5);
    assertThat(replicas(volume)).isZero();
    assertThat(bench.servers.groups).containsKey(new ChunkId(volume, 0));
    assertThat(List.of(bench.volume("new", 1))).doesNotContain(volume);
  }
}
