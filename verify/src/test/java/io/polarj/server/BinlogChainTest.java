package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.cluster.TestPorts;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A slice of {@code polarj bench binlog}, and all of it with {@code -Dpolarj.campaign=true}. */
@Tag("system")
@Tag("exclusive")
@ExtendWith(JvmCaches.class)
@Tag("nightly")
class BinlogChainTest {
  @Test
  void killsAndSwitchoversLoseAndRepeatNothing(@TempDir Path directory) throws Exception {
    Tool trial =
        Tool.run(
            "bench",
            "binlog",
            "--rounds=" + (Boolean.getBoolean("polarj.campaign") ? 100 : 2),
            "--port=" + TestPorts.freeBase(),
            "--in=" + directory);
    assertThat(trial.done().out()).contains("kill", "switchover", "none lost or repeated");
  }
}
