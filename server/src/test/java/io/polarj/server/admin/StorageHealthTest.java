package io.polarj.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.polarctrl.view.NodeView;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class StorageHealthTest {
  private static final NodeView FULL = server(1, "UP", "FULL");
  private static final NodeView FAILED = server(2, "SUSPECT", "FAILED");
  private static final NodeView DOWN = server(3, "SUSPECT", "HEALTHY");

  private static NodeView server(int node, String state, String disk) {
    return CtlClient.JSON.convertValue(
        Map.of("node", node, "state", state, "disk", disk, "replicas", 1), NodeView.class);
  }

  @Test
  void aLostMajorityBlocksAndNamesItsCauses() {
    assertThat(new StorageHealth(4, "", List.of(FAILED, DOWN)).blockage().orElseThrow())
        .contains("4 chunks", "ChunkServer 2 has a failed disk", "ChunkServer 3 is down");
  }

  @Test
  void aFullDiskIsNotCalledDown() {
    StorageHealth health = new StorageHealth(0, "ChunkServer 1 answers NO_SPACE", List.of(FULL));
    assertThat(health.blockage().orElseThrow()).contains("has a full disk").doesNotContain("down");
  }

  @Test
  void aMinorityDoesNotBlock() {
    assertThat(new StorageHealth(0, "ChunkServer 3 does not answer", List.of(DOWN)).blockage())
        .isEmpty();
  }
}
