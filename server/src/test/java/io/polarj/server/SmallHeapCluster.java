package io.polarj.server;

import io.polarj.server.cluster.JavaCommand;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.Settings;
import io.polarj.sql.protocol.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * {@code polarj up} with one replica and a heap of 256 MiB, in a process of its own. It exits at
 * any OutOfMemoryError, even one that it could have caught.
 */
@NullMarked
final class SmallHeapCluster implements AutoCloseable {
  static final int PRIMARY = 0;
  static final int REPLICA = 1;
  static final int PROXY = 99;

  private final int port = TestPorts.freeBase();
  private final Path output;
  private final Process process;

  /** {@code main} is {@link PolarJ}, or a class that calls it. */
  SmallHeapCluster(Path directory, Class<?> main, String collector, List<String> flags)
      throws IOException {
    Path data = Files.createDirectory(directory.resolve("data"));
    Files.writeString(
        data.resolve(Settings.FILE),
        Tool.SMALL.replace("1G", "2G").replace("256M", "1G") + "process.heap = 256M\n");
    List<String> options =
        List.of(
            "-Xmx256m",
            "-XX:MaxDirectMemorySize=768m",
            "-XX:+Use" + collector + "GC",
            "-XX:+ExitOnOutOfMemoryError");
    List<String> words =
        new ArrayList<>(
            List.of("up", "--data", data.toString(), "--readers", "1", "--port", "" + port));
    words.addAll(flags);
    List<String> command = new ArrayList<>(JavaCommand.of(options, words));
    command.set(command.indexOf(PolarJ.class.getName()), main.getName());
    output = directory.resolve("output");
    process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
  }

  /** Waits for the start, and creates the database "test". */
  RawClient connectRoot() throws IOException {
    LongWait.until("the start", () -> !process.isAlive() || output().contains("\nready;"));
    RawClient root = RawClient.connect(port, "root", "");
    root.run("CREATE DATABASE test");
    root.run("USE test");
    return root;
  }

  RawClient connect(int endpoint, String user, boolean compressed) throws IOException {
    return RawClient.connect(port + endpoint, user, "test", compressed);
  }

  static long status(RawClient client, String name) throws IOException {
    String sql =
        "SELECT VARIABLE_VALUE FROM performance_schema.global_status WHERE VARIABLE_NAME = ";
    return Long.parseLong(client.run(sql + "'" + name + "'").values().getFirst());
  }

  String output() throws IOException {
    return Files.readString(output);
  }

  @Override
  public void close() {
    List<ProcessHandle> roles = process.descendants().toList();
    process.destroyForcibly().onExit().join();
    roles.forEach(ProcessHandle::destroyForcibly);
    roles.forEach(role -> role.onExit().join());
  }
}
