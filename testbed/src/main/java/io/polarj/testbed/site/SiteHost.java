package io.polarj.testbed.site;

import io.polarj.server.cluster.JavaCommand;
import io.polarj.testbed.support.Programs;
import io.polarj.testbed.support.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A host of a {@link Site}: a network namespace on its bridge, and a data directory. */
@NullMarked
public final class SiteHost extends PolarjProcess {
  private final int id;
  private final Path root;

  /** The unpacked package of another release, or null for this program. */
  private @Nullable Path release;

  private boolean processes = true;
  private boolean optimizes;

  SiteHost(int id, Path root) {
    super("h" + id, root);
    this.id = id;
    this.root = root;
    ip("netns add " + name());
    ip("link add %1$s type veth peer name eth0 netns %1$s".formatted(name()));
    ip("link set " + name() + " up");
    ip("-n %s addr add %s/24 dev eth0".formatted(name(), address()));
    ip("-n " + name() + " link set eth0 up");
    ip("-n " + name() + " link set lo up");
  }

  static void ip(String arguments) {
    Programs.run(("ip " + arguments).split(" "));
  }

  public int id() {
    return id;
  }

  public String address() {
    return Site.SUBNET + id;
  }

  public Path data() {
    return root.resolve(name());
  }

  public String node() {
    return "node-" + id;
  }

  /** Runs the roles as threads from the next start on, which saves four JVMs. */
  public void useThreads() {
    processes = false;
  }

  public void useRelease(Path unpackedPackage) {
    release = unpackedPackage;
  }

  /**
   * Runs that package with its own JVM options, which are slower to start and faster under load.
   */
  public void useReleaseAtFullSpeed(Path unpackedPackage) {
    release = unpackedPackage;
    optimizes = true;
  }

  public void useCurrentRelease() {
    release = null;
  }

  /** The command is the same on every host, except for the directory. */
  public void start(String... options) throws IOException {
    ProcessBuilder builder = polarj("up", processes ? "--processes" : "--no-processes");
    builder.command().addAll(List.of(options));
    start(builder);
  }

  /** Plugs the host in, and runs a command that ends in {@code polarj up}. */
  public void start(ProcessBuilder builder) throws IOException {
    plugIn();
    builder.environment().put("POLARJ_LOG_LEVEL", "INFO");
    // Linux divides the processors among sessions, so a starting host does not starve its peers.
    builder.command().addFirst("setsid");
    launch(builder);
  }

  public void plugIn() {
    ip("link set " + name() + " master " + Site.BRIDGE);
  }

  /** A command that runs on this host. */
  public ProcessBuilder polarj(String... line) {
    List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", name()));
    if (release == null) {
      command.addAll(JavaCommand.tool(List.of(line)));
    } else {
      command.add(release.resolve("bin/polarj").toString());
      command.addAll(List.of(line));
    }
    command.addAll(List.of("--data", data().toString()));
    ProcessBuilder builder = new ProcessBuilder(command);
    if (!optimizes) {
      builder.environment().put("POLARJ_CLASS_CACHES", "/nonexistent");
      builder.environment().put("POLARJ_JAVA_OPTS", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1");
    }
    return builder;
  }

  /** The process of {@code polarj up}. */
  public ProcessHandle supervisor() {
    return handle();
  }

  /** Unplugs the host first, so that its peers see no connection close. */
  public void lose() {
    ip("link set " + name() + " nomaster");
    processes().forEach(ProcessHandle::destroyForcibly);
    awaitNoProcess();
  }

  public void awaitNoProcess() {
    Waits.until(
        () -> name() + " still has processes",
        Site.POLL,
        () -> !isAlive() && Programs.run("ip", "netns", "pids", name()).isBlank());
  }

  /** Silently drops this percentage of the packets that arrive from another host. */
  public void dropFrom(SiteHost sender, int percent) {
    filter(sender, "numgen random mod 100 <= " + (percent - 1) + " drop");
  }

  /** Silently drops the packets from one TCP port of another host. */
  public void dropFromPort(SiteHost sender, int port) {
    filter(sender, "tcp sport " + port + " drop");
  }

  /** Answers another host's packets for a TCP port with resets. The local ends stay open. */
  public void resetConnections(SiteHost sender, int port) {
    filter(sender, "tcp dport " + port + " reject with tcp reset");
  }

  private void filter(SiteHost sender, String rule) {
    nft(
        """
        add table ip faults
        add chain ip faults input { type filter hook input priority 0; }
        add rule ip faults input ip saddr %s %s
        """
            .formatted(sender.address(), rule));
  }

  /** Removes all filters. */
  public void receiveAll() {
    nft("flush ruleset");
  }

  private void nft(String commands) {
    Programs.run("ip", "netns", "exec", name(), "nft", commands);
  }
}
