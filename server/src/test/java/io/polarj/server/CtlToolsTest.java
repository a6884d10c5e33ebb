package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.Settings;
import io.polarj.server.role.ChunkServerRole;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code polarj ctl} against a cluster: volume deletion, clones and refused disks. */
@Tag("heavy")
@Tag("nightly")
final class CtlToolsTest {
  private static final String TEXT = "what the clone keeps\n";
  @TempDir Path data;
  @TempDir Path local;

  private Tool tool(String... line) {
    return Tool.run(line, "--data", data.toString());
  }

  private Cluster up() throws IOException {
    return new ClusterStart(data, 0, TestPorts.freeBase(), false).run(step -> {});
  }

  @Test
  void cloneOutlivesItsParentAndDisksAreReplaced() throws IOException {
    Files.writeString(data.resolve(Settings.FILE), Tool.SMALL);
    try (Cluster cluster = up()) {
      assertThat(cluster.endpoints()).isNotEmpty();
      cloneIsDetachedAndItsParentDeleted();
      volumeIsCreatedAndGrown();
      recoveryCommandsFailIfThereIsNothingToDo();
      diskIsScrubbedOnRequest();
      replicaIsRebuiltWithoutASpareChunkServer();
      blockedDecommissionReportsTheReason();
    }
    assertThat(tool("ctl", "summary").err()).contains("nothing runs in " + data);
    Path disk = ChunkServerRole.diskFile(data, 2);
    try (FileChannel file = FileChannel.open(disk, StandardOpenOption.WRITE)) {
      for (long superblock : new long[] {0, 64 << 10}) {
        file.write(ByteBuffer.allocate(4096), superblock);
      }
    }
    try (Cluster cluster = up()) {
      assertThat(cluster.endpoints()).anyMatch(line -> line.contains("FAILED: disk " + disk));
      assertThat(tool("ctl", "nodes").done().out())
          .contains("FAILED")
          .contains("! node 2: disk " + disk + " is refused")
          .contains("move the file away");
      assertCloneIsReadable();
    }
    Files.move(disk, local.resolve("damaged.img"));
    try (Cluster cluster = up()) {
      assertThat(cluster.endpoints()).noneMatch(line -> line.contains("FAILED"));
      tool("ctl", "summary", "--watch").done();
      assertCloneIsReadable();
    }
  }

  private void recoveryCommandsFailIfThereIsNothingToDo() {
    assertThat(tool("ctl", "accept-loss", "1.0").code()).as("without the warning").isEqualTo(2);
    assertThat(tool("ctl", "accept-loss", "1.0", "--yes-lose-data").err())
        .contains("nothing was changed");
    assertThat(tool("ctl", "merge-survivors").err()).contains("nothing was merged");
    assertThat(tool("ctl", "recover", "--yes").err()).contains("nothing was rebuilt");
    for (String line : List.of("merge-survivors", "recover --yes", "recover --incomplete 77")) {
      assertThat(tool(("ctl " + line).split(" ")).code()).as(line).isEqualTo(1);
    }
    tool("ctl", "recover").done();
  }

  private void diskIsScrubbedOnRequest() {
    assertThat(tool("ctl", "scrub", "2").done().out()).contains("node 2 [").contains("] 100 %");
    assertThat(tool("ctl", "scrub", "9").err()).contains("no node 9");
  }

  private void replicaIsRebuiltWithoutASpareChunkServer() {
    assertThat(tool("ctl", "remake", "1.0", "2").code()).as("without --yes").isEqualTo(2);
    assertThat(tool("ctl", "remake", "1.0", "2", "--yes").done().out())
        .contains("OPERATOR")
        .contains("REPAIR");
    assertThat(tool("ctl", "remake", "1.0", "9", "--yes").err()).contains("no node 9");
    tool("ctl", "summary").done();
  }

  private void blockedDecommissionReportsTheReason() {
    Awaitility.await("PolarCtrl has tried to plan the move")
        .atMost(Duration.ofMinutes(1))
        .until(() ->
            tool("ctl", "decommission", "3").done().out().contains("! chunk 1.0: no other Chunk"));
    tool("ctl", "recommission", "3").done();
  }

  /** Ignores standard error, which may have a warning about an unreachable ChunkServer. */
  private void assertCloneIsReadable() {
    Tool cat = tool("pfs", "cat", "--volume", "copy", "/notes");
    assertThat(cat.code()).as(cat.err()).isZero();
    assertThat(cat.out()).isEqualTo(TEXT);
  }

  private void cloneIsDetachedAndItsParentDeleted() throws IOException {
    Path notes = Files.writeString(local.resolve("notes"), TEXT);
    tool("pfs", "mkfs", "--volume", "mine", "--size", "128M").done();
    tool("pfs", "cp", "--volume", "mine", notes.toString(), "pfs:/notes").done();
    tool("ctl", "snapshot", "create", "mine", "--name", "first").done();
    tool("ctl", "snapshot", "clone", "mine", "1", "copy").done();
    assertCloneIsReadable();
    Tool refused = tool("ctl", "volume", "delete", "mine", "--yes");
    assertThat(refused.code()).isOne();
    assertThat(refused.err()).contains("'copy' was cloned from 'mine'").contains("detach");
    assertThat(tool("ctl", "volumes").done().out()).contains("mine @1");
    assertThat(tool("ctl", "volume", "detach", "copy").done().out())
        .contains("copy [####################] 100 %, independent");
    assertThat(tool("ctl", "volumes").done().out()).contains("mine").doesNotContain("mine @1");
    assertThat(tool("ctl", "volume", "delete", "mine").code()).as("without --yes").isEqualTo(2);
    tool("ctl", "volume", "delete", "mine", "--yes").done();
    assertThat(tool("ctl", "volumes").done().out()).contains("copy").doesNotContain("mine");
    assertCloneIsReadable();
  }

  private void volumeIsCreatedAndGrown() {
    assertThat(tool("ctl", "volume", "create", "raw", "--size", "100M").done().out())
        .contains("raw has 128 MiB");
    assertThat(tool("ctl", "volume", "grow", "raw", "192M").done().out())
        .contains("raw has 192 MiB");
    assertThat(tool("ctl", "volume", "grow", "raw", "64M").err()).contains("cannot shrink");
    tool("ctl", "volume", "delete", "raw", "--yes").done();
    assertThat(tool("ctl", "volume", "grow", "copy", "129T").err())
        .contains("limits it to 128 TiB");
    assertThat(tool("pfs", "growfs", "--volume", "copy", "129T").err())
        .contains("limits it to 128 TiB");
  }
}
