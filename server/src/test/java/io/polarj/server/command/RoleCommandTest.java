package io.polarj.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.cluster.JavaCommand;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.ClusterIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The fast argument parser agrees with the full one. */
final class RoleCommandTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "polarctrl",
        "chunkserver --node 2 --data /somewhere",
        "primary --port 1 --read-only-port 2 --data x",
        "replica --node 3 --port 1 --own-port 2"
      })
  void fastParserMatchesTheFullParser(String line) {
    RoleCommand parsed = new RoleCommand();
    new CommandLine(parsed).parseArgs(line.split(" "));
    RoleCommand plain = RoleCommand.ofPlain(line.split(" "));
    assertThat(plain).usingRecursiveComparison().isEqualTo(parsed);
  }

  @Test
  void anythingElseIsLeftToTheParser() {
    assertThat(RoleCommand.ofPlain()).isNull();
    assertThat(RoleCommand.ofPlain("--help")).isNull();
    assertThat(RoleCommand.ofPlain("butler")).isNull();
    assertThat(RoleCommand.ofPlain("chunkserver", "--node")).isNull();
    assertThat(RoleCommand.ofPlain("chunkserver", "--node", "two")).isNull();
    assertThat(RoleCommand.ofPlain("chunkserver", "--wal", "/dev/x")).isNull();
  }

  @Test
  void roleExitsWithItsSupervisorDuringStartup(@TempDir Path data) throws Exception {
    new ClusterIdentity(1, "127.0.0.1", TestPorts.freeBase(), 3).write(data);
    List<String> words = List.of("role", "primary", "--data", data.toString());
    Process role =
        new ProcessBuilder(JavaCommand.of(List.of("-Xmx64m"), words))
            .redirectErrorStream(true)
            .redirectOutput(data.resolve("out").toFile())
            .start();
    try {
      role.getOutputStream().close();
      assertThat(role.waitFor(1, TimeUnit.MINUTES)).isTrue();
      assertThat(role.exitValue()).as(Files.readString(data.resolve("out"))).isZero();
    } finally {
      role.destroyForcibly();
    }
  }
}
