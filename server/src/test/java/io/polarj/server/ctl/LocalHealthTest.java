package io.polarj.server.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.polarctrl.view.ChunkView;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.config.Host;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
final class LocalHealthTest {
  @ParameterizedTest
  @CsvSource({
    "another host is down, DEGRADED, 101, FOLLOWER, false, false",
    "another host is lost, UNDER_REPLICATED, 101, LEADER, false, false",
    "the chunk is elsewhere, DEGRADED, 201, FOLLOWER, true, false",
    "the copy catches up, DEGRADED, 101, FOLLOWER, true, true",
    "the disk is empty, DEGRADED, 101, VOTER, false, true",
    "the lost copy is removed, UNDER_REPLICATED, 201, LEADER, false, true",
    "the copy is rebuilt, UNDER_REPLICATED, 101, LEARNER, false, true"
  })
  void aHostWaitsOnlyForItsOwnCopies(
      String situation, String state, int node, String role, boolean behind, boolean waits) {
    Host host = new Host("h1", 1, "h1", "h1", "", "", Set.of(Host.Role.STORAGE), new TreeMap<>());
    Map<String, Object> replica = Map.of("node", node, "role", role, "behind", behind);
    ChunkView chunk =
        CtlClient.JSON.convertValue(
            Map.of("state", state, "replicas", List.of(replica)), ChunkView.class);

    assertThat(new LocalHealth(host).lacksCopy(chunk)).as(situation).isEqualTo(waits);
  }
}
