package io.polarj.verify.storage.raft;

import io.polarj.platform.clock.Clock;
import io.polarj.platform.clock.RunningTime;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Timer;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.platform.random.RandomStream;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.raft.Outcome;
import io.polarj.storage.raft.RaftSettings;
import io.polarj.storage.raft.RequestId;
import io.polarj.storage.raft.WriteRequest;
import io.polarj.storage.raft.apply.ChunkStore;
import io.polarj.storage.raft.copy.CopyRateLimiter;
import io.polarj.storage.raft.log.AppliedEntries;
import io.polarj.storage.raft.log.EntryHeader;
import io.polarj.storage.raft.log.HardState;
import io.polarj.storage.raft.log.LogEntry;
import io.polarj.storage.raft.log.Membership;
import io.polarj.storage.raft.log.RaftLog;
import io.polarj.storage.raft.log.RecoveredLog;
import io.polarj.storage.raft.log.Snapshot;
import io.polarj.storage.raft.message.RaftCodec;
import io.polarj.storage.raft.message.RaftMessage;
import io.polarj.storage.raft.replica.RaftListener;
import io.polarj.storage.raft.replica.RaftReplica;
import io.polarj.storage.raft.replica.ReplicaSetup;
import io.polarj.storage.raft.replica.ReplicaStatus;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Real replicas whose messages, timers and crashes are all controlled by the test. Time passes for
 * all, but timers fire only on the named replicas, and messages between unconnected replicas are
 * lost.
 */
final class RaftScript {
  static final int BLOCK = 4096;
  private static final ChunkId CHUNK = new ChunkId(1, 0);
  private static final int BLOCKS = 16;
  private static final int TURN_LIMIT = 5_000;
  private static final RaftCodec CODEC = new RaftCodec();

  private final int[] members;
  private final RaftSettings settings;
  private final TreeMap<Integer, Node> nodes = new TreeMap<>();
  private final ArrayDeque<Sent> network = new ArrayDeque<>();
  private long nowNanos;
  private long timers;

  record Sent(int from, int to, RaftMessage message) {}

  RaftScript(int window) {
    this(3, window);
  }

  RaftScript(int replicas, int window) {
    this.members = IntStream.rangeClosed(1, replicas).toArray();
    this.settings =
        RaftSettings.DEFAULT.with(builder -> {
          builder.heartbeatMillis = 50;
          builder.electionMinMillis = 300;
          builder.electionMaxMillis = 600;
          builder.window = window;
          builder.acceptWindow = 64;
          builder.retainedEntries = 64;
          builder.trimBatch = 64;
          builder.copyBytes = BLOCK;
          builder.queueLimit = 64;
        });
    for (int id : members) {
      Node node = new Node(id);
      nodes.put(id, node);
      node.start();
    }
  }

  RaftReplica replica(int id) {
    return nodes.get(id).replica;
  }

  /** Simulates a power failure and restarts the replica from its durable state. */
  void restart(int id) {
    Node node = nodes.get(id);
    node.replica.close();
    node.tasks.clear();
    node.due.clear();
    node.store.powerFails();
    node.start();
  }

  /** Elects the replica using only the given voters. */
  void elect(int id, int... voters) {
    pass(1300);
    fire(id);
    int[] group = Arrays.copyOf(voters, voters.length + 1);
    group[voters.length] = id;
    exchange(group);
    for (int i = 0; i < 40 && !replica(id).status().serving(); i++) {
      beat(id, group);
    }
    if (!replica(id).status().serving()) {
      throw new AssertionError("replica " + id + " does not serve: " + replica(id).status());
    }
  }

  /** Sends one heartbeat from the leader within the group. */
  void beat(int leader, int... group) {
    pass(50);
    fire(leader);
    exchange(group);
  }

  void pass(long millis) {
    for (long left = millis; left > 0; left -= settings.heartbeatMillis()) {
      nowNanos += Math.min(left, settings.heartbeatMillis()) * 1_000_000;
      nodes.values().forEach(node -> node.time.poll());
    }
  }

  /** Lets time pass in which no replica runs. */
  void pause(long millis) {
    nowNanos += millis * 1_000_000;
  }

  void fire(int id) {
    Node node = nodes.get(id);
    while (!node.due.isEmpty() && node.due.peek().atNanos <= nowNanos) {
      node.due.poll().task.run();
    }
  }

  /** Runs all tasks and delivers the messages within the group until the system is idle. */
  void exchange(int... group) {
    Set<Integer> connected = new java.util.TreeSet<>();
    for (int id : group) {
      connected.add(id);
    }
    exchange(sent -> connected.contains(sent.from) && connected.contains(sent.to));
  }

  void exchange(Predicate<Sent> passes) {
    boolean busy = true;
    for (int turn = 0; busy; turn++) {
      if (turn > TURN_LIMIT) {
        throw new AssertionError("endless exchange; next message: " + network.peek());
      }
      busy = false;
      for (Node node : nodes.values()) {
        busy |= node.run();
      }
      Sent sent = network.poll();
      if (sent != null) {
        busy = true;
        if (passes.test(sent)) {
          deliver(sent);
        }
      }
    }
  }

  void deliver(Sent sent) {
    MessageWriter out = new MessageWriter();
    int type = CODEC.encode(sent.message, out);
    RaftMessage copy =
        (RaftMessage) CODEC.decode(type, new MessageReader(out.array(), 0, out.length()));
    nodes.get(sent.to).replica.onMessage(copy);
  }

  /** Fills a block with a value. The outcome is appended to {@code answers}. */
  void write(int id, long client, long sequence, int block, int value, List<Outcome> answers) {
    byte[] payload = new byte[BLOCK];
    Arrays.fill(payload, (byte) value);
    replica(id)
        .write(
            new WriteRequest(new RequestId(client, sequence, 1), 1, (long) block * BLOCK, payload),
            answers::add);
  }

  /** Reads a block on the leader, delivering messages only within the group. */
  int read(int id, int block, int... group) {
    List<Integer> values = new ArrayList<>();
    replica(id)
        .read(
            (long) block * BLOCK,
            BLOCK,
            (outcome, bytes) -> values.add(outcome == Outcome.OK ? (int) bytes[0] : -1));
    exchange(group);
    for (int i = 0; i < 5 && values.isEmpty(); i++) {
      beat(id, group);
    }
    return values.isEmpty() ? -2 : values.getFirst();
  }

  /** Returns the block's value on the replica's disk. */
  int stored(int id, int block) {
    return nodes.get(id).store.bytes[block * BLOCK];
  }

  byte[] chunk(int id) {
    return nodes.get(id).store.bytes.clone();
  }

  private final class Node implements EventLoop, Clock, RaftListener {
    final int id;
    final MemoryLog log = new MemoryLog(this);
    final MemoryStore store = new MemoryStore(this);
    final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    final PriorityQueue<Due> due =
        new PriorityQueue<>(
            Comparator.comparingLong((Due d) -> d.atNanos).thenComparingLong(d -> d.number));
    final RunningTime time = settings.newRunningTime(this);
    RaftReplica replica;

    Node(int id) {
      this.id = id;
    }

    void start() {
      replica =
          new RaftReplica(
              new ReplicaSetup(
                  CHUNK,
                  id,
                  Membership.first(
                      Arrays.stream(members)
                          .mapToObj(node -> new GroupMember(node, SimNode.address(node)))
                          .toList()),
                  this,
                  time,
                  new RandomStream(id),
                  settings,
                  log,
                  log.recovered(),
                  store,
                  (to, message) -> network.add(new Sent(id, to, message)),
                  new CopyRateLimiter(0)),
              this);
      replica.start();
      run();
    }

    boolean run() {
      boolean any = !tasks.isEmpty();
      while (!tasks.isEmpty()) {
        tasks.poll().run();
      }
      return any;
    }

    @Override
    public Clock clock() {
      return this;
    }

    @Override
    public long nanoTime() {
      return nowNanos;
    }

    @Override
    public long wallMillis() {
      return nowNanos / 1_000_000;
    }

    @Override
    public void execute(Runnable task) {
      tasks.add(task);
    }

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
      Due timer = new Due(nowNanos + delayNanos, timers++, task);
      due.add(timer);
      return () -> due.remove(timer);
    }

    @Override
    public boolean inLoop() {
      return true;
    }

    @Override
    public void roleChanged(ReplicaStatus status) {}

    @Override
    public void failed(IOException error) {
      throw new AssertionError("replica " + id + " stopped itself", error);
    }
  }

  private record Due(long atNanos, long number, Runnable task) {}

  /** Writes become durable in order, one loop iteration later. */
  private static final class MemoryLog implements RaftLog {
    private final EventLoop loop;
    private final TreeMap<Long, LogEntry> entries = new TreeMap<>();
    private HardState hard = HardState.INITIAL;
    private Snapshot snapshot = Snapshot.EMPTY;

    MemoryLog(EventLoop loop) {
      this.loop = loop;
    }

    RecoveredLog recovered() {
      List<EntryHeader> headers = entries.values().stream().map(LogEntry::header).toList();
      return new RecoveredLog(hard, snapshot, headers, AppliedEntries.NONE);
    }

    private void change(Runnable change, IoCallback durable) {
      loop.execute(() -> {
        change.run();
        durable.completed(null);
      });
    }

    @Override
    public void append(LogEntry entry, IoCallback durable) {
      change(() -> entries.put(entry.index(), entry), durable);
    }

    @Override
    public void truncateFrom(long index, IoCallback durable) {
      change(() -> entries.tailMap(index, true).clear(), durable);
    }

    @Override
    public void saveHardState(HardState state, IoCallback durable) {
      change(() -> hard = state, durable);
    }

    @Override
    public void saveSnapshot(Snapshot newer, IoCallback durable) {
      change(
          () -> {
            snapshot = newer;
            entries.headMap(newer.index(), true).clear();
          },
          durable);
    }

    @Override
    public void read(long index, EntryCallback done) {
      loop.execute(() -> done.completed(entries.get(index), null));
    }
  }

  /** Loses unsynced writes on a power failure. */
  private static final class MemoryStore implements ChunkStore {
    private final EventLoop loop;
    private final byte[] bytes = new byte[BLOCKS * BLOCK];
    private byte[] durable = bytes.clone();

    MemoryStore(EventLoop loop) {
      this.loop = loop;
    }

    @Override
    public long size() {
      return bytes.length;
    }

    @Override
    public void write(long offset, byte[] payload, IoCallback done) {
      loop.execute(() -> {
        System.arraycopy(payload, 0, bytes, (int) offset, payload.length);
        done.completed(null);
      });
    }

    @Override
    public void read(long offset, int length, ReadCallback done) {
      loop.execute(() ->
          done.completed(Arrays.copyOfRange(bytes, (int) offset, (int) offset + length), null));
    }

    @Override
    public void sync(IoCallback done) {
      loop.execute(() -> {
        durable = bytes.clone();
        done.completed(null);
      });
    }

    void powerFails() {
      System.arraycopy(durable, 0, bytes, 0, bytes.length);
    }

    @Override
    public long nextWritten(long offset) {
      return offset;
    }
  }
}
