package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.Settings;
import io.polarj.sql.protocol.RawClient;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Takes all free descriptors from a running cluster, and connects to every TCP port on which the
 * kernel says that it listens. Needs the program {@code prlimit}.
 */
@NullMarked
@Tag("exclusive")
final class DescriptorExhaustionTest {
  private static final Pattern REPORT =
      Pattern.compile(
          "cannot accept a connection on (.+) \\(failures since the last report: (\\d+)");

  /** An interval of 10 s has 100 pauses, and a pause may follow a few failures. */
  private static final long MAX_FAILURES = 300;

  private static final String CLASS_PATH = "java.class.path";

  private final String classPath = System.getProperty(CLASS_PATH);

  @TempDir Path data;

  /**
   * An installation loads its classes from jars that it has open. A class in a directory needs a
   * descriptor, and the JVM would remember the failure to load it.
   */
  @BeforeEach
  void startClustersFromJars(@TempDir Path lib) {
    List<String> jars = new ArrayList<>();
    for (String entry : classPath.split(File.pathSeparator, -1)) {
      if (entry.isEmpty() || !Files.isDirectory(Path.of(entry))) {
        jars.add(entry);
      } else {
        jars.add(lib.resolve(jars.size() + ".jar").toString());
        ToolProvider jar = ToolProvider.findFirst("jar").orElseThrow();
        assertThat(jar.run(System.out, System.err, "-c0f", jars.getLast(), "-C", entry, "."))
            .isZero();
      }
    }
    System.setProperty(CLASS_PATH, String.join(File.pathSeparator, jars));
  }

  @AfterEach
  void stop() {
    System.setProperty(CLASS_PATH, classPath);
    Tool.run(new String[] {"down"}, "--data", data.toString());
  }

  @Test
  void everyListenerPausesLogsOncePerIntervalAndRecovers() throws Exception {
    Files.writeString(data.resolve(Settings.FILE), Tool.SMALL);
    int port = TestPorts.freeBase();
    String[] up = {"up", "--detach", "--readers", "0", "--port", "" + port};
    Tool.run(up, "--data", data.toString()).done();
    String pid = Files.readString(data.resolve("polarj.pid")).strip();
    Set<Integer> ports = listeningPorts(pid);
    assertThat(ports).contains(port, port + 99).hasSizeGreaterThan(6);

    Program.run("prlimit", "--pid", pid, "--nofile=8:");
    List<Socket> clients = new ArrayList<>();
    try {
      for (int each : ports) {
        clients.add(new Socket(InetAddress.getLoopbackAddress(), each));
      }
      LongWait.until(
          "every listener has reported twice",
          () -> reports().values().stream().filter(all -> all.size() > 1).count() >= ports.size());
    } finally {
      Program.run("prlimit", "--pid", pid, "--nofile=1024:");
      for (Socket client : clients) {
        client.close();
      }
    }

    assertThat(reports().values())
        .allSatisfy(counts -> assertThat(counts).allMatch(count -> count <= MAX_FAILURES))
        .allSatisfy(counts -> assertThat(counts.get(1)).as("unlogged failures").isGreaterThan(1));
    for (int each : List.of(port, port + 99)) {
      try (SqlSession sql = SqlSession.open("jdbc:mariadb://127.0.0.1:" + each + "/?user=root")) {
        sql.run("CREATE DATABASE d" + each);
      }
    }
    Tool.run(new String[] {"ctl", "nodes"}, "--data", data.toString()).done();
  }

  /** Clients that wait for a primary are busy too, and its promotion needs descriptors. */
  @Test
  void busyClientsLeaveTheServerSomeDescriptors() throws Exception {
    Files.writeString(data.resolve(Settings.FILE), Tool.SMALL);
    int port = TestPorts.freeBase();
    String[] up = {"up", "--detach", "--readers", "0", "--port", "" + port};
    Tool.run(up, "--data", data.toString()).done();
    String pid = Files.readString(data.resolve("polarj.pid")).strip();
    List<RawClient> clients = new ArrayList<>();
    try (RawClient holder = RawClient.connect(port + 99, "root", "mysql")) {
      holder.run("DO GET_LOCK('gate', 0)");
      try {
        for (int i = 0; i < 400; i++) {
          clients.add(RawClient.connect(port + 99, "root", "mysql"));
        }
        LongWait.until("the clients are idle", () -> openFiles(pid) < 900);
        Program.run("prlimit", "--pid", pid, "--nofile=1400:");

        // A blocked client has four descriptors, so only some of them can block.
        byte[] query = "\3DO GET_LOCK('gate', 600)".getBytes(StandardCharsets.UTF_8);
        for (RawClient client : clients) {
          client.send(0, Unpooled.wrappedBuffer(query));
        }
        LongWait.until("a client waits for descriptors", () -> log().contains("cannot resume"));

        Tool.run(new String[] {"ctl", "nodes"}, "--data", data.toString()).done();
        assertThat(log()).contains("reserved for the server").doesNotContain("Too many open files");
      } finally {
        for (RawClient client : clients) {
          client.close();
        }
      }
      assertThat(holder.run("SELECT RELEASE_LOCK('gate')").values()).containsExactly("1");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theProxyRefusesClientsThatWouldTakeItsLastDescriptors(boolean processes) throws Exception {
    Files.writeString(data.resolve(Settings.FILE), Tool.SMALL + "max.connections = 2000\n");
    int port = TestPorts.freeBase();
    String up = "up --detach --readers 0 --port " + port + (processes ? " --processes" : "");
    Tool.run(up.split(" ", -1), "--data", data.toString()).done();
    String pid = Files.readString(data.resolve("polarj.pid")).strip();
    String proxy = processes ? ownerOf(port + 99, pid) : pid;
    long limit = 2 * openFiles(proxy);
    Program.run("prlimit", "--pid", proxy, "--nofile=" + limit + ":");
    String url = "jdbc:mariadb://127.0.0.1:" + (port + 99) + "/?user=root&sslMode=disable";
    List<SqlSession> clients = new ArrayList<>();
    try {
      assertThatThrownBy(
              () -> {
                while (clients.size() < limit) {
                  clients.add(SqlSession.open(url));
                }
              })
          .hasMessageContaining("Too many connections: the server has reached its limit on open");
      clients.getFirst().run("CREATE DATABASE d");
    } finally {
      for (SqlSession client : clients) {
        client.close();
      }
    }
  }

  private static String ownerOf(int port, String supervisor) throws IOException {
    ProcessHandle parent = ProcessHandle.of(Long.parseLong(supervisor)).orElseThrow();
    for (ProcessHandle child : parent.children().toList()) {
      if (listeningPorts("" + child.pid()).contains(port)) {
        return "" + child.pid();
      }
    }
    throw new AssertionError("no role listens on port " + port);
  }

  private static long openFiles(String pid) throws IOException {
    try (Stream<Path> links = Files.list(Path.of("/proc", pid, "fd"))) {
      return links.count();
    }
  }

  private String log() throws IOException {
    return Files.readString(data.resolve("log/up.out"));
  }

  /** The numbers of failures in each listener's reports. */
  private Map<String, List<Long>> reports() throws IOException {
    return REPORT
        .matcher(log())
        .results()
        .collect(
            Collectors.groupingBy(
                (MatchResult match) -> match.group(1),
                Collectors.mapping(match -> Long.valueOf(match.group(2)), Collectors.toList())));
  }

  private static Set<Integer> listeningPorts(String pid) throws IOException {
    Set<String> descriptors = new HashSet<>();
    try (Stream<Path> links = Files.list(Path.of("/proc", pid, "fd"))) {
      for (Path link : links.toList()) {
        try {
          descriptors.add(Files.readSymbolicLink(link).toString());
        } catch (NoSuchFileException _) {
          // The descriptor was closed meanwhile, so it is no listener.
        }
      }
    }
    Set<Integer> ports = new TreeSet<>();
    for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
      for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
        String[] fields = line.strip().split("\\s+", -1);
        if (fields[3].equals("0A") && descriptors.contains("socket:[" + fields[9] + "]")) {
          ports.add(Integer.parseInt(fields[1].substring(fields[1].indexOf(':') + 1), 16));
        }
      }
    }
    return ports;
  }
}
