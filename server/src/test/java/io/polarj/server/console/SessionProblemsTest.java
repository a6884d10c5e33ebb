package io.polarj.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.Address;
import io.polarj.server.node.NodeRow;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How the console and the metrics report a held purge and a full node. */
final class SessionProblemsTest {
  private static final String HOLDER = "connection 7 on b";

  private static NodeRow node(Map<String, String> details) {
    return new NodeRow(
        "a", "primary", new Address("127.0.0.1", 1), 1L, "running", 0, 0, 0, details);
  }

  private static NodeRow heldFor(String seconds) {
    return node(Map.of("purge_held_by", HOLDER, "purge_held_seconds", seconds));
  }

  private static String metrics(NodeRow row) throws IOException {
    return DatabaseMetrics.render(
        List.of(new DatabaseProbe.Node(row, Optional.empty(), Optional.empty())), false);
  }

  @Test
  void theSessionThatHoldsPurgeBackIsNamed() throws IOException {
    assertThat(metrics(heldFor("5")))
        .contains("polarj_db_purge_holder_seconds{holder=\"" + HOLDER + "\",node=\"a\"} 5");
    assertThat(Problems.ofSessions(heldFor("5"))).isEmpty();
    assertThat(Problems.ofSessions(heldFor("60")))
        .extracting(Problems.Problem::text)
        .containsExactly("Purge is held back by " + HOLDER);
  }

  @Test
  void theWorkThatSlowsWritersDownIsNamed() {
    assertThat(Problems.ofSessions(node(Map.of("writers_delayed_by", "purge replicas"))))
        .extracting(Problems.Problem::text)
        .containsExactly(
            "Writers are slowed down, because purge cannot keep up",
            "Writers are slowed down, because replicas cannot keep up");
  }

  @Test
  void aFullNodeIsReported() throws IOException {
    NodeRow full = node(Map.of("connection_limit_reached", "20"));
    assertThat(metrics(full)).contains("polarj_db_connection_limit_reached{node=\"a\"} 1");
    assertThat(metrics(node(Map.of())))
        .contains("polarj_db_connection_limit_reached{node=\"a\"} 0");
    assertThat(Problems.ofSessions(full)).hasSize(1);
  }
}
