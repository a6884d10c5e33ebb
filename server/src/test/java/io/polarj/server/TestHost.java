package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.cluster.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A host of a {@link TestSite}: a network namespace on its bridge, and a data directory. */
final class TestHost {
  final int id;
  final String name;
  final String address;
  final Path data;
  private final Path output;
  private Process up;

  /** The unpacked package of another release, or null for the code under test. */
  private Path release;

  private boolean processes = true;

  TestHost(int id, Path root) throws IOException, InterruptedException {
    this.id = id;
    name = "h" + id;
    address = TestSite.SUBNET + id;
    data = root.resolve(name);
    output = root.resolve(name + ".out");
    ip("netns add " + name);
    ip("link add %1$s type veth peer name eth0 netns %1$s".formatted(name));
    ip("link set " + name + " up");
    ip("-n %s addr add %s/24 dev eth0".formatted(name, address));
    ip("-n " + name + " link set eth0 up");
    ip("-n " + name + " link set lo up");
  }

  static void ip(String arguments) throws IOException, InterruptedException {
    Program.run(("ip " + arguments).split(" "));
  }

  String node() {
    return "node-" + id;
  }

  /** Runs the roles as threads from the next start on, which saves four JVMs. */
  void useThreads() {
    processes = false;
  }

  void useRelease(Path unpackedPackage) {
    release = unpackedPackage;
  }

  void useCurrentRelease() {
    release = null;
  }

  /** The command is the same on every host, except for the directory. */
  void start(String... options) throws IOException, InterruptedException {
    ProcessBuilder builder = polarj("up", processes ? "--processes" : "--no-processes");
    builder.command().addAll(List.of(options));
    start(builder);
  }

  /** Plugs the host in, and runs a command that ends in {@code polarj up}. */
  void start(ProcessBuilder builder) throws IOException, InterruptedException {
    ip("link set " + name + " master " + TestSite.BRIDGE);
    builder.environment().put("POLARJ_LOG_LEVEL", "INFO");
    up = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
  }

  /** A command that runs on this host. */
  ProcessBuilder polarj(String... line) {
    List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", name));
    if (release == null) {
      command.addAll(JavaCommand.tool(List.of(line)));
    } else {
      command.add(release.resolve("bin/polarj").toString());
      command.addAll(List.of(line));
    }
    command.addAll(List.of("--data", data.toString()));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("POLARJ_CLASS_CACHES", "/nonexistent");
    builder.environment().put("POLARJ_JAVA_OPTS", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1");
    return builder;
  }

  void awaitReady() throws IOException {
    awaitOutput("\nready;");
  }

  void awaitOutput(String text) throws IOException {
    TestSite.await(
        name + " prints " + text.strip(), () -> !up.isAlive() || output().contains(text));
    assertThat(up.isAlive()).as(output()).isTrue();
  }

  String output() throws IOException {
    return Files.exists(output) ? Files.readString(output) : "";
  }

  /** Stops the host as its service manager would. */
  void stop() throws InterruptedException {
    up.destroy();
    assertThat(up.waitFor(TestSite.LIMIT.toSeconds(), TimeUnit.SECONDS))
        .as("%s stops", name)
        .isTrue();
  }

  /** Unplugs the host first, so that its peers see no connection close. */
  void lose() throws IOException, InterruptedException {
    ip("link set " + name + " nomaster");
    List<ProcessHandle> processes =
        Stream.concat(Stream.of(up.toHandle()), up.descendants()).toList();
    processes.forEach(ProcessHandle::destroyForcibly);
    up.waitFor();
    // The sandbox's first process reaps no orphans, so their handles would never report an exit.
    TestSite.await(
        name + " has no process", () -> Program.run("ip", "netns", "pids", name).isBlank());
  }

  /** Silently drops the packets to another address, by sending them to an unused MAC address. */
  void block(String other) throws IOException, InterruptedException {
    ip(
        "-n %s neigh replace %s dev eth0 lladdr 02:00:00:00:00:00 nud permanent"
            .formatted(name, other));
  }

  void unblock() throws IOException, InterruptedException {
    ip("-n " + name + " neigh flush dev eth0 nud permanent");
  }

  /** Runs a tool with this host's directory, but outside its namespace, which saves a JVM. */
  Tool tool(String... line) {
    return Tool.run(line, "--data", data.toString());
  }
}
