package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.platform.disk.BlockDevices;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.Settings;
import io.polarj.server.embedded.EmbeddedPolarJ;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("heavy")
final class DiskGrowthTest {
  private static final List<Integer> OUT_OF_SPACE = List.of(1021, 1114);
  private static final String INSERT = "INSERT INTO t VALUES (REPEAT('x', 1000000))";

  @TempDir Path data;

  @Test
  void fullDisksTakeWritesAgainAfterOneCommand() throws Exception {
    Files.writeString(
        data.resolve(Settings.FILE),
        """
        volume.size = 512M
        chunk.size = 64M
        disk.size = 96M
        disk.wal.size = 16M
        buffer.pool.size = 16M
        redo.file.size = 2M
        redo.age.max = 8M
        """);
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(data, 0);
        SqlSession sql = SqlSession.open(cluster.jdbcUrl("app"));
        RemoteCtrl remote = RemoteCtrl.open(data)) {
      sql.run("CREATE TABLE t (v LONGBLOB)");
      // On full disks, a statement either fails or waits in its commit.
      FutureTask<Void> load =
          new FutureTask<>(() -> {
            insert(sql, 90);
            return null;
          });
      Thread.startVirtualThread(load);
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() ->
              remote.ctrl().status().nodes().stream().anyMatch(node -> node.freeBlocks() < 64));

      assertThat(grow("--size=64M").err()).contains("at least 1M larger");
      assertThat(grow("--node=9").err()).contains("no such ChunkServer");
      assertThat(grow("--node=2", "--size=200M").done().out())
          .hasLineCount(1)
          .contains("chunkserver 2: the disk has grown");
      assertThat(grow().done().out().lines())
          .hasSize(3)
          .allMatch(line -> line.contains("has grown"));
      assertThat(grow().done().out().lines())
          .isNotEmpty()
          .allMatch(line -> line.contains("already has"));
      assertThat(Files.size(KnownDisks.diskFile(data, 1)))
          .isEqualTo(BlockDevices.fileSystemBytes(data));

      load.get(2, TimeUnit.MINUTES);
    }
    Tool check = Tool.run("check", "--data", data.toString());
    assertThat(check.code()).as(check.toString()).isZero();
  }

  private static void insert(SqlSession sql, int rows) {
    for (int row = 0; row < rows; row++) {
      await()
          .pollDelay(Duration.ZERO)
          .atMost(Duration.ofMinutes(2))
          .ignoreExceptionsMatching(
              error -> error instanceof SQLException e && OUT_OF_SPACE.contains(e.getErrorCode()))
          .untilAsserted(() -> sql.run(INSERT));
    }
  }

  private Tool grow(String... options) {
    return Tool.run(new String[] {"disk", "grow", "--data", data.toString()}, options);
  }
}
