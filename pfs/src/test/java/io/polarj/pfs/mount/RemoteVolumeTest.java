package io.polarj.pfs.mount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.file.Access;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.polarswitch.VolumeCluster;
import io.polarj.pfs.volume.format.Anchor;
import io.polarj.pfs.volume.format.SuperBlock;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.fsck.FsckReport;
import io.polarj.polarctrl.protocol.VolumeInfo;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests mounts by programs outside the cluster. */
@Tag("heavy")
final class RemoteVolumeTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  @TempDir Path directory;
  @AutoClose private VolumeCluster cluster;

  @BeforeEach
  void start() throws Exception {
    cluster = new VolumeCluster(directory, VolumeCluster.Transport.IN_PROCESS);
    cluster.startWithNodes(3);
    RemoteVolume.NewVolume size = new RemoteVolume.NewVolume(8 << 20, 4 << 20, 3, 0, 0);
    RemoteVolume.make("v", cluster.clusterAddress(), cluster::network, "test", size);
  }

  private RemoteVolume readWrite(String volume, String owner) throws IOException {
    return RemoteVolume.readWrite(volume, cluster.clusterAddress(), cluster::network, owner, false);
  }

  private VolumeInfo find(String volume) throws Exception {
    return cluster.client().findVolume(volume).get(60, TimeUnit.SECONDS);
  }

  @Test
  void writerNotifiesReaders() throws Exception {
    try (RemoteVolume writer = readWrite("v", "test");
        RemoteVolume reader =
            RemoteVolume.readOnly("v", cluster.clusterAddress(), cluster::network)) {
      CountDownLatch told = new CountDownLatch(1);
      cluster.client().watchFiles(find("v").id(), told::countDown);
      Awaitility.await()
          .atMost(LIMIT)
          .pollInterval(Duration.ofMillis(50))
          .until(() -> {
            writer.fileSystem().mkdir("/d" + System.nanoTime()); // the subscription may start late
            return told.getCount() == 0;
          });
      writer.fileSystem().mkdir("/last");
      Awaitility.await()
          .atMost(LIMIT)
          .until(() ->
              reader.fileSystem().readdir("/").stream()
                  .anyMatch(file -> file.name().equals("last")));
    }
  }

  @Test
  void secondWriterIsRefusedUnlessItTakesOver() throws Exception {
    try (RemoteVolume first = readWrite("v", "first")) {
      long epoch = find("v").epoch();
      assertThatThrownBy(() -> readWrite("v", "second"))
          .hasMessageContaining("EBUSY")
          .hasMessageContaining("volume v: the volume is mounted read-write by 'first' (host id ");
      first.fileSystem().mkdir("/still-mine");
      assertThat(find("v").epoch())
          .as("a refused writer does not raise the epoch")
          .isEqualTo(epoch);
      try (RemoteVolume second =
          RemoteVolume.readWrite("v", cluster.clusterAddress(), cluster::network, "second", true)) {
        assertThatThrownBy(() -> first.fileSystem().mkdir("/ghost")).hasMessageContaining("ESTALE");
        second.fileSystem().mkdir("/mine-now");
        assertThat(second.fileSystem().readdir("/"))
            .extracting(FileStat::name)
            .containsExactly("mine-now", "still-mine");
      }
    }
    assertThat(find("v").writer()).isEmpty();
  }

  @Test
  void missingSnapshotErrorSuggestsListing() {
    for (int none : new int[] {-1, 7}) {
      assertThatThrownBy(
              () -> RemoteVolume.snapshot("v", cluster.clusterAddress(), cluster::network, none))
          .hasMessageContaining("volume v has no snapshot " + none + "; `polarj ctl snapshot list");
    }
  }

  @Test
  void deletedSnapshotDoesNotLookLikeADeletedFile() throws Exception {
    MemorySegment data = MemorySegment.ofArray(new byte[1 << 16]).fill((byte) 1);
    try (RemoteVolume writer = readWrite("v", "writer");
        PolarFile file = writer.fileSystem().open("/f", Set.of(OpenMode.WRITE, OpenMode.CREATE))) {
      file.write(0, data);
    }
    int number = cluster.operator(operator -> operator.createSnapshot("v", "")).number();
    Awaitility.await()
        .atMost(LIMIT)
        .until(
            () -> cluster.operator(operator -> operator.snapshots("v").getFirst().chunks() == 0));
    try (RemoteVolume snapshot =
            RemoteVolume.snapshot("v", cluster.clusterAddress(), cluster::network, number);
        PolarFile file = snapshot.fileSystem().open("/f", Set.of(OpenMode.READ))) {
      cluster.operator(operator -> operator.deleteSnapshot("v", number));
      Awaitility.await()
          .atMost(LIMIT)
          .until(() -> cluster.operator(operator -> operator.snapshots("v").isEmpty()));
      assertThatThrownBy(() -> file.read(0, data))
          .isInstanceOfSatisfying(
              PfsException.class, e -> assertThat(e.errno()).isEqualTo(Errno.ENODEV));
    }
  }

  @Test
  void damagedVolumeWithoutAWriterIsRepaired() throws Exception {
    try (RemoteVolume writer = readWrite("v", "writer")) {
      writer.fileSystem().mkdir("/d");
      assertThatThrownBy(this::repair).hasMessageContaining("mounted read-write by 'writer'");
      new DeviceIo(writer.device()).writeBytes(VolumeLayout.SUPERBLOCK, new byte[4096]);
    }
    assertThat(repair().findings()).hasSize(1);
    assertThat(repair().clean()).isTrue();
    try (RemoteVolume next = readWrite("v", "next")) {
      assertThat(next.fileSystem().exists("/d")).isTrue();
    }
  }

  private FsckReport repair() throws IOException {
    return RemoteVolume.repair("v", cluster.clusterAddress(), cluster::network, "fsck", true);
  }

  @Test
  void shortMountDrainsItsQuarantine() throws Exception {
    try (RemoteVolume writer = readWrite("v", "tool")) {
      writer.fileSystem().symlink("/gone", new byte[] {1}, Access.UNSET);
      writer.fileSystem().unlink("/gone");
    }
    try (RemoteVolume volume =
        RemoteVolume.device("v", cluster.clusterAddress(), cluster::network, 0)) {
      assertThat(newestAnchor(new DeviceIo(volume.device())).drained()).isTrue();
    }
  }

  private static Anchor newestAnchor(DeviceIo io) throws IOException {
    int sector = VolumeLayout.SECTOR;
    long id = SuperBlock.decode(io.readBytes(VolumeLayout.SUPERBLOCK, sector)).volumeId();
    Anchor first = Anchor.decode(io.readBytes(VolumeLayout.ANCHOR, sector), id);
    Anchor second = Anchor.decode(io.readBytes(VolumeLayout.ANCHOR + sector, sector), id);
    return first.version() > second.version() ? first : second;
  }

  @Test
  void readerIsPromotedOnceTheLockIsFree() throws Exception {
    try (RemoteVolume reader =
        RemoteVolume.readOnly("v", cluster.clusterAddress(), cluster::network)) {
      try (RemoteVolume writer = readWrite("v", "writer")) {
        writer.fileSystem().mkdir("/before");
        long epoch = find("v").epoch();
        assertThatThrownBy(() -> reader.promote("reader", false))
            .hasMessageContaining("mounted read-write by 'writer'");
        assertThat(find("v").epoch())
            .as("a refused writer does not raise the epoch")
            .isEqualTo(epoch);
        assertThat(reader.fileSystem().readOnly()).isTrue();
        writer.fileSystem().mkdir("/still-mine");
      }
      reader.promote("reader", false);
      reader.fileSystem().mkdir("/mine-now");
      assertThat(reader.fileSystem().readdir("/"))
          .extracting(FileStat::name)
          .containsExactly("before", "mine-now", "still-mine");
      assertThat(find("v").writer()).isEqualTo("reader");
    }
    assertThat(find("v").writer()).isEmpty();
  }

  @Test
  void cloneAndParentHaveIndependentWriters() throws Exception {
    try (RemoteVolume parent = readWrite("v", "parent's")) {
      parent.fileSystem().mkdir("/before");
      cluster.operator(operator -> operator.createSnapshot("v", ""));
      Awaitility.await()
          .atMost(LIMIT)
          .until(() -> cluster.operator(o -> o.snapshots("v").getFirst().state()).equals("READY"));
      cluster.operator(operator -> operator.cloneSnapshot("v", 1, "copy"));
      Awaitility.await().atMost(LIMIT).until(() -> find("copy").sizeBytes() > 0);
      long made = find("copy").epoch();
      long parents = find("v").epoch();
      try (RemoteVolume clone = readWrite("copy", "clone's")) {
        assertThat(find("copy").epoch()).as("raised once, by its owner").isEqualTo(made + 1);
        clone.fileSystem().mkdir("/of-the-clone");
        parent.fileSystem().mkdir("/of-the-parent");
        assertThat(clone.fileSystem().readdir("/"))
            .extracting(FileStat::name)
            .containsExactly("before", "of-the-clone");
        assertThat(parent.fileSystem().readdir("/"))
            .extracting(FileStat::name)
            .containsExactly("before", "of-the-parent");
        assertThat(find("v").epoch()).isEqualTo(parents);
        assertThat(find("v").writer()).isEqualTo("parent's");
      }
    }
  }
}
