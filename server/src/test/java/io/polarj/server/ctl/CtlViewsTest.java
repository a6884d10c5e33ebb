package io.polarj.server.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.polarj.server.admin.CtlClient;
import org.junit.jupiter.api.Test;

/** The text formatting of admin API responses. */
final class CtlViewsTest {
  private static ObjectNode snapshot(String state, int chunks, int left) {
    return CtlClient.JSON
        .createObjectNode()
        .put("number", 1)
        .put("state", state)
        .put("chunks", chunks)
        .put("chunksLeft", left);
  }

  @Test
  void showsSnapshotRestoreProgress() {
    assertThat(
            CtlViews.snapshots(CtlClient.JSON.createArrayNode().add(snapshot("RESTORING", 8, 2))))
        .contains("RESTORING  [###############-----] 75 %, 2 of 8 chunks left");
    assertThat(CtlViews.snapshots(CtlClient.JSON.createArrayNode().add(snapshot("READY", 0, 0))))
        .doesNotContain("%");
  }

  @Test
  void showsDetachProgress() {
    ObjectNode clone = CtlClient.JSON.createObjectNode().put("name", "copy").put("chunks", 4);
    clone.put("replicas", 3).put("attached", 9).put("parent", "mine");
    ArrayNode volumes = CtlClient.JSON.createArrayNode().add(clone);
    assertThat(CtlViews.detaching(volumes))
        .isEqualTo("copy [#####---------------] 25 %, 9 of 12 replicas still read mine\n");
    clone.put("attached", 0).put("parent", "");
    assertThat(CtlViews.detaching(volumes)).contains("100 %, independent");
  }

  @Test
  void showsVolumeCreationProgressAndBlocker() {
    ObjectNode volume = CtlClient.JSON.createObjectNode().put("name", "data").put("replicas", 3);
    volume.put("targetBytes", 4L << 30).put("chunkBytes", 1L << 30).put("toMake", 3);
    ArrayNode volumes = CtlClient.JSON.createArrayNode().add(volume);
    assertThat(CtlViews.sizes(volumes))
        .isEqualTo(
            "data has 0 B, of 4096 MiB [###############-----] 75 %, 3 replicas left to create\n");
    volume.put("trouble", "ChunkServer 3 does not answer");
    assertThat(CtlViews.sizes(volumes)).endsWith("create: ChunkServer 3 does not answer\n");
    volume.put("sizeBytes", 4L << 30).put("toMake", 0);
    assertThat(CtlViews.sizes(volumes)).isEqualTo("data has 4096 MiB\n");
  }

  @Test
  void showsVolumeDeletionProgress() {
    CtlVolume.Delete delete = new CtlVolume.Delete();
    ObjectNode cluster = CtlClient.JSON.createObjectNode().put("leftovers", 12);
    assertThat(delete.progress(cluster)).startsWith("[--------------------] 0 %, 12 replicas");
    assertThat(delete.progress(cluster.put("leftovers", 3)))
        .startsWith("[###############-----] 75 %, 3 replicas");
    assertThat(delete.progress(cluster.put("leftovers", 0))).contains("100 %");
  }

  @Test
  void showsProvisionedSpace() {
    ObjectNode cluster = CtlClient.JSON.createObjectNode();
    cluster.put("diskBytes", 60L << 30).put("usedBytes", 20L << 30).put("promisedBytes", 60L << 30);
    assertThat(CtlViews.cluster(cluster))
        .contains("disks   60 GiB, 20 GiB used, 60 GiB provisioned for volumes")
        .doesNotContain("!");
    cluster.put("promisedBytes", 90L << 30);
    assertThat(CtlViews.cluster(cluster)).contains("! the volumes can outgrow the disks");
  }

  @Test
  void showsDiskMetrics() {
    ObjectNode node = CtlClient.JSON.createObjectNode().put("node", 3).put("disk", "SLOW");
    node.put("diskMessage", "it is slow").put("freeBytes", 2L << 30);
    ObjectNode metrics = node.putObject("metrics").put("readErrors", 1).put("flushErrors", 2);
    metrics.put("walBytes", 64).put("walUsedBytes", 16).put("openDamage", 5);
    metrics.put("scrubPermille", 505).putObject("flush").put("p99Micros", 612_000);
    assertThat(CtlViews.disks(CtlClient.JSON.createArrayNode().add(node)))
        .containsPattern(
            "3 +SLOW +2048 MiB +0 +0 +612000 +3 +25 % +0 +0 +5 +0 +\\[#{10}-{10}] 50 %")
        .endsWith("! node 3: it is slow\n");
  }

  private static ArrayNode chunk(int divergentBlocks, int divergentNode) {
    ObjectNode chunk = CtlClient.JSON.createObjectNode().put("chunk", "1.4").put("leader", 2);
    chunk.putArray("replicas").addObject().put("node", 1).put("nodeState", "UP");
    chunk
        .withArray("replicas")
        .addObject()
        .put("node", 2)
        .put("nodeState", "UP")
        .put("divergentBlocks", divergentBlocks)
        .put("oddNode", divergentNode);
    return CtlClient.JSON.createArrayNode().add(chunk);
  }

  @Test
  void showsDivergentReplicasWithARemedy() {
    assertThat(CtlViews.chunks(chunk(0, 0))).doesNotContain("!");
    assertThat(CtlViews.chunks(chunk(3, 0)))
        .contains("! chunk 1.4: replicas differ in 3 blocks")
        .contains("The log of node 2")
        .contains("polarj ctl rebuild 1.4 NODE --yes");
    assertThat(CtlViews.chunks(chunk(3, 1)))
        .contains("! chunk 1.4: the replica on node 1 differs in 3 blocks from all others")
        .contains("polarj ctl rebuild 1.4 1 --yes");
    assertThat(CtlViews.cluster(CtlClient.JSON.createObjectNode().put("differing", 1)))
        .contains("replicas of 1 chunks differ");
  }
}
