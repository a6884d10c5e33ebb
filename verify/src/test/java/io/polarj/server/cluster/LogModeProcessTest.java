package io.polarj.server.cluster;

import io.polarj.platform.disk.Directories;
import io.polarj.server.JvmCaches;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A cluster in log mode loses processes and their data under verified load. It starts 17 JVMs. */
@Tag("exclusive")
@ExtendWith(JvmCaches.class)
@Tag("nightly")
class LogModeProcessTest {
  private static final List<String> ZONE = List.of("lognode-1", "lognode-2", "pageserver-1");

  @TempDir Path data;

  @Test
  void writesContinueWithoutAZoneAndNothingIsLostWithoutOneMoreNode() throws Exception {
    try (ClusterUnderWriters cluster =
        new ClusterUnderWriters(
            data, 1, "storage.mode = log\nlognode.size = 64M\nlognode.loss = 8\n")) {
      for (String role : ZONE) {
        cluster.stop(role);
      }
      cluster.awaitCommits();
      cluster.kill("primary");
      cluster.awaitCommits();

      cluster.stop("lognode-3");
      for (String role : Stream.concat(ZONE.stream(), Stream.of("lognode-3")).toList()) {
        Directories.delete(data.resolve(role));
        cluster.kill(role);
      }
      cluster.kill("replica-1");
      cluster.awaitCommits();
      cluster.endAndCheck();
    }
  }
}
