package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.server.cluster.JavaCommand;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.UpOptions;
import io.polarj.server.role.ChunkServerRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code polarj up} in a session of its own, as in a terminal. */
@Tag("heavy")
@Tag("nightly")
final class TerminalTest {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final int SESSION_FIELD = 3;

  @TempDir Path data;

  @AfterEach
  void stop() {
    Tool.run("down", "--data", data.toString());
  }

  @Test
  void ctrlCStopsRolesInOrderAndADetachedRestartRemembersTheOptions() throws Exception {
    Files.writeString(data.resolve(Settings.FILE), Tool.SMALL + "proxy = off\n");
    int port = TestPorts.freeBase();
    Path output = data.resolve("first.out");
    Process up = up(output, "--port", "" + port, "--readers", "0", "--processes");
    await()
        .atMost(LIMIT)
        .failFast(() -> !up.isAlive())
        .until(() -> Files.readString(output).contains("\nready;"));

    Program.run("kill", "-TERM", "--", "-" + up.pid()); // A background job ignores SIGINT.
    assertThat(up.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(output).content().contains("stopped").doesNotContain("started again", "is killed");
    assertThat(output).content().contains("roles that need at least").doesNotContain("warning");
    assertThat(data.resolve("log/primary.log"))
        .content()
        .contains("serves as the primary")
        .doesNotContain("ERROR");
    assertThat(UpOptions.read(data)).isEqualTo(new UpOptions(port, 0, true));

    Path disk = ChunkServerRole.diskFile(data, 1);
    Files.move(disk.getParent(), data.resolve("unmounted"));
    Process detaching = up(data.resolve("second.out"), "--no-processes", "--detach");
    assertThat(detaching.waitFor()).isZero();
    assertThat(data.resolve("second.out"))
        .content()
        .containsPattern("warning: .*" + Pattern.quote(disk + " is missing"))
        .doesNotContain(" INFO ");
    assertThat(data.resolve("log/up.log")).content().contains("serves as the primary");
    assertThat(DataDirectory.readSqlAddress(data).port()).isEqualTo(port);
    assertThat(UpOptions.read(data)).isEqualTo(new UpOptions(port, 0, false));
    long cluster = DataDirectory.readPid(data);
    assertThat(session(cluster)).isEqualTo(cluster);
  }

  private Process up(Path output, String... options) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("up", "--data", data.toString()));
    arguments.addAll(List.of(options));
    List<String> command = new ArrayList<>(List.of("setsid"));
    command.addAll(JavaCommand.tool(arguments));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(output.toFile())
        .start();
  }

  private static long session(long pid) throws IOException {
    String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
    return Long.parseLong(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[SESSION_FIELD]);
  }
}
