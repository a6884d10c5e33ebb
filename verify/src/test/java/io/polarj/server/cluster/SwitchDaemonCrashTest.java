package io.polarj.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.JvmCaches;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills and pauses the PolarSwitch daemon under a database and a mounted volume. Both wait for its
 * replacement, see no error and lose no data.
 */
@Tag("exclusive")
@ExtendWith(JvmCaches.class)
@Tag("nightly")
final class SwitchDaemonCrashTest {
  private static final int FILES = 10;

  @TempDir Path data;

  @Test
  @Timeout(value = 8, unit = TimeUnit.MINUTES)
  void daemonThatIsKilledOrHangsUnderItsClientsIsReplaced() throws Exception {
    try (ClusterUnderWriters cluster =
        new ClusterUnderWriters(data, 1, "polarswitch = daemon\npolarswitch.rings = 2\n")) {
      cluster.run("pfs", "mkfs", "--volume", "files", "--size", "128M");
      Map<String, String> writing = Map.of("data", data.toString(), "mode", "rw");
      try (FileSystem files = FileSystems.newFileSystem(URI.create("pfs://files/"), writing)) {
        ClusterUnderWriters.await()
            .until(() -> cluster.run("status").contains("clients of db, files"));
        write(files, 0);
        cluster.kill("polarswitch");
        write(files, 1);
        cluster.awaitCommits();
        cluster.awaitReadyAgain("polarswitch");
        cluster.stop("polarswitch");
        write(files, 2);
        cluster.awaitCommits();
        cluster.awaitReadyAgain("polarswitch");
        cluster.kill("primary"); // the daemon still has its requests when it restarts
        write(files, 3);
        cluster.awaitCommits();
        assertThat(cluster.run("pfs", "ls", "--volume", "files").lines()).hasSize(4 * FILES);
        for (int round = 0; round < 4; round++) {
          check(files, round);
        }
      }
      cluster.endAndCheck();
    }
  }

  private static void write(FileSystem files, int round) throws IOException {
    for (int i = 0; i < FILES; i++) {
      Files.write(file(files, round, i), content(round, i));
    }
  }

  private static void check(FileSystem files, int round) throws IOException {
    for (int i = 0; i < FILES; i++) {
      assertThat(file(files, round, i)).hasBinaryContent(content(round, i));
    }
  }

  private static Path file(FileSystem files, int round, int number) {
    return files.getPath("/" + round + "-" + number);
  }

  private static byte[] content(int round, int number) {
    byte[] bytes = new byte[50_000 + number];
    Arrays.fill(bytes, (byte) (round * FILES + number + 1));
    return bytes;
  }
}
