package io.polarj.bench.storage;

import io.polarj.bench.storage.StageTrace.Event;
import io.polarj.pfs.polarswitch.PolarSwitch;
import io.polarj.pfs.polarswitch.SwitchSettings;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.Network;
import io.polarj.platform.sim.InterceptedNetwork;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.ReadReply;
import io.polarj.storage.protocol.ReadRequest;
import io.polarj.storage.protocol.WriteReply;
import io.polarj.storage.protocol.WriteRequest;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Three ChunkServer processes, and a PolarSwitch in this process. */
final class StageCluster implements AutoCloseable {
  static final int NODES = 3;
  private static final long VOLUME = 1;
  private static final long TIMEOUT_SECONDS = 60;
  private static final int TICKS_PER_SECOND = 100;

  private final Path directory;
  private final List<Process> processes = new ArrayList<>();
  private final List<BufferedReader> answers = new ArrayList<>();
  private final List<GroupMember> members = new ArrayList<>();
  private final ThreadLoop loop = ThreadLoop.start("polarswitch");
  private final Network network;
  private final PolarSwitch volume;
  private final Clock clock = new Clock();
  private final int chunks;

  /** When the client last sent and received a message. Written on the loop; read only when idle. */
  static final class Clock {
    volatile long sent;
    volatile long received;
  }

  /**
   * A node's events in time order. {@code cpu} is its loop's cumulative CPU time in nanoseconds.
   */
  record NodeTrace(long[] times, long[] cpu, Event[] events) {}

  StageCluster(Path directory, int port, String engine, String reads, int connections, int chunks)
      throws Exception {
    this.directory = directory;
    this.chunks = chunks;
    for (int node = 1; node <= NODES; node++) {
      members.add(new GroupMember(node, StageNode.address(port, node)));
      start(
          List.of(
              directory.toString(),
              String.valueOf(node),
              String.valueOf(port),
              engine,
              reads,
              String.valueOf(connections)));
    }
    for (BufferedReader answer : answers) {
      expect(answer, "ready");
    }
    network = watch(StageNode.network(loop, connections));
    for (GroupMember member : members) {
      routes().createChunks(member, loop, network);
    }
    volume =
        PolarSwitch.open(
                loop,
                network,
                routes()::routes,
                routes().info(),
                1,
                System.nanoTime() | 1,
                SwitchSettings.DEFAULT)
            .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  private void start(List<String> arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--add-exports",
                "java.base/jdk.internal.misc=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Xmx384m",
                "-XX:+UseSerialGC",
                "-XX:MaxDirectMemorySize=896m",
                "-cp",
                System.getProperty("java.class.path"),
                StageNode.class.getName()));
    command.addAll(arguments);
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    processes.add(process);
    answers.add(process.inputReader(StandardCharsets.UTF_8));
  }

  private static void expect(BufferedReader answer, String word) throws IOException {
    for (String line = answer.readLine(); !word.equals(line); line = answer.readLine()) {
      if (line == null) {
        throw new IOException("a ChunkServer process has exited");
      }
    }
  }

  PolarSwitch volume() {
    return volume;
  }

  Clock clock() {
    return clock;
  }

  void beginTraces() throws IOException {
    for (int i = 0; i < NODES; i++) {
      sendCommand(i, "begin");
    }
  }

  List<NodeTrace> traces() throws IOException {
    List<NodeTrace> traces = new ArrayList<>();
    for (int i = 0; i < NODES; i++) {
      Path file = directory.resolve("trace-" + i);
      sendCommand(i, "dump " + file);
      try (DataInputStream in =
          new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
        int count = in.readInt();
        NodeTrace seen = new NodeTrace(new long[count], new long[count], new Event[count]);
        for (int at = 0; at < count; at++) {
          seen.times[at] = in.readLong();
          seen.cpu[at] = in.readLong();
          seen.events[at] = Event.values()[in.readByte()];
        }
        traces.add(seen);
      }
    }
    return traces;
  }

  private void sendCommand(int process, String command) throws IOException {
    PrintStream out =
        new PrintStream(processes.get(process).getOutputStream(), true, StandardCharsets.UTF_8);
    out.println(command);
    expect(answers.get(process), "done");
  }

  /** Returns the cumulative CPU nanoseconds of the servers and the client, by thread kind. */
  Map<String, Long> cpu() throws IOException {
    Map<String, Long> used = new TreeMap<>();
    for (Process process : processes) {
      addThreads(process.pid(), "server", used);
    }
    addThreads(ProcessHandle.current().pid(), "client", used);
    return used;
  }

  private static void addThreads(long pid, String role, Map<String, Long> used) throws IOException {
    List<Path> threads;
    try (Stream<Path> all = Files.list(Path.of("/proc", String.valueOf(pid), "task"))) {
      threads = all.toList();
    }
    for (Path thread : threads) {
      String stat;
      try {
        stat = Files.readString(thread.resolve("stat"));
      } catch (IOException e) {
        continue; // the thread exited after the listing
      }
      String name = stat.substring(stat.indexOf('(') + 1, stat.lastIndexOf(')'));
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
      long ticks = Long.parseLong(fields[11]) + Long.parseLong(fields[12]);
      used.merge(role + " " + kind(name), ticks * (1_000_000_000L / TICKS_PER_SECOND), Long::sum);
    }
  }

  private static String kind(String thread) {
    if (thread.startsWith("chunkserver") || thread.startsWith("polarswitch")) {
      return "loop";
    }
    if (thread.startsWith("tcp")) {
      return "sockets";
    }
    if (thread.startsWith("disk") || thread.startsWith("file")) {
      return "disk";
    }
    return "JVM (compiler, GC, others)";
  }

  private Network watch(Network real) {
    return new InterceptedNetwork(real) {
      @Override
      protected boolean onSend(Address peer, Message message) {
        if (message instanceof WriteRequest || message instanceof ReadRequest) {
          clock.sent = System.nanoTime();
        }
        return true;
      }

      @Override
      protected boolean onAnswer(Address peer, Message message) {
        if (message instanceof WriteReply || message instanceof ReadReply) {
          clock.received = System.nanoTime();
        }
        return true;
      }
    };
  }

  private FixedRoutes routes() {
    return new FixedRoutes(VOLUME, members, chunks, StageNode.CHUNK_BYTES);
  }

  @Override
  public void close() {
    if (volume != null) {
      volume.close();
    }
    if (network != null) {
      network.close();
    }
    loop.close();
    end();
  }

  /** Kills the server processes. */
  void end() {
    processes.forEach(Process::destroyForcibly);
  }
}
