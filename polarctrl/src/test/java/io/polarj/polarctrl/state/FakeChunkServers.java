package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.Address;
import io.polarj.platform.random.RandomStream;
import io.polarj.storage.protocol.AcceptLoss;
import io.polarj.storage.protocol.ChangeMembers;
import io.polarj.storage.protocol.ChangeSnapshots;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ChunkReport;
import io.polarj.storage.protocol.ChunkRole;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.DeleteChunk;
import io.polarj.storage.protocol.DetachChunk;
import io.polarj.storage.protocol.DiskShares;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.FenceEpoch;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.IoCounters;
import io.polarj.storage.protocol.NameSnapshots;
import io.polarj.storage.protocol.NodeHeartbeat;
import io.polarj.storage.protocol.NodeMetrics;
import io.polarj.storage.protocol.SnapshotName;
import io.polarj.storage.protocol.SnapshotReport;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.StorageMessage;
import io.polarj.storage.protocol.TransferLeadership;
import io.polarj.storage.protocol.VolumeLabel;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * ChunkServers without data: groups with leaders, members and indexes that follow the protocol.
 * They check PolarCtrl's invariants and fail the test that violates one.
 */
final class FakeChunkServers {
  static final long CLUSTER = 9;
  static final long CHUNK_BYTES = 1 << 20;

  /** A message in flight to a node. */
  record Sent(int node, StorageMessage message) {}

  static final class Node {
    final int number;
    String domain;
    boolean up = true;
    DiskState disk = DiskState.HEALTHY;
    long incarnation = 1;
    long beat;
    long freeBlocks = 900;
    final TreeMap<ChunkId, Replica> replicas = new TreeMap<>();

    Node(int number) {
      this.number = number;
      this.domain = "host-" + number;
    }
  }

  static final class Replica {
    final long generation;
    VolumeLabel label;
    final List<Integer> firstMembers;
    long applied;
    long epoch;
    IoCounters io = IoCounters.ZERO;
    CreateChunk.Origin origin;
    final TreeMap<Integer, SnapshotName> names = new TreeMap<>();

    Replica(CreateChunk request) {
      origin = request.origin();
      generation = request.generation();
      label = request.volume();
      epoch = request.epoch();
      firstMembers = request.members().stream().map(GroupMember::node).toList();
    }
  }

  static final class Group {
    List<Integer> voters;
    List<Integer> learners = List.of();
    long configIndex;
    long commit = 10;
    long term = 1;
    int leader;
    int wanted;
    final Set<String> changing = new LinkedHashSet<>();
    final TreeSet<Integer> snapshots = new TreeSet<>();
    int newestSnapshot;
    int restored;

    /** The number of blocks that differ between replicas. */
    int divergent;

    /** The only divergent voter, until the members change. */
    int outlier;

    Group(List<Integer> voters) {
      this.voters = voters;
      this.wanted = voters.size();
    }
  }

  /** A node whose replicas lack the newest snapshots, so that no clone can be created there. */
  int behindWithSnapshots;

  final TreeMap<Integer, Node> nodes = new TreeMap<>();
  final TreeMap<ChunkId, Group> groups = new TreeMap<>();
  final List<Sent> inFlight = new ArrayList<>();

  /** The volumes whose replicas may all be deleted. */
  final TreeSet<Long> deletedVolumes = new TreeSet<>();

  /**
   * The chunks with a replica under rebuild, which may be removed before its replacement exists.
   */
  final TreeSet<ChunkId> remade = new TreeSet<>();

  final TreeSet<ChunkId> touched = new TreeSet<>();

  /** A description of each event, for assertions. */
  final List<String> log = new ArrayList<>();

  /** Unless null, the reply to every request that changes members or leaders or adds a replica. */
  Status refuseMoves;

  boolean learnersCatchUp = true;

  /** Nodes that apply nothing new. */
  final TreeSet<Integer> slow = new TreeSet<>();

  /** The space that every replica occupies. */
  int replicaBlocks = 4;

  /** Unless 0, the pool is shared, and each disk reports this headroom per volume. */
  long headroomBlocks;

  /** The volumes that may allocate nothing in a shared pool. */
  final Set<Long> withoutShare = new TreeSet<>();

  int messages;

  /** The number of leadership transfers. */
  int handOvers;

  Sent lastDeletion;

  FakeChunkServers(int count) {
    for (int number = 1; number <= count; number++) {
      nodes.put(number, new Node(number));
    }
  }

  Node node(int number) {
    return nodes.get(number);
  }

  Node add(int number) {
    Node node = new Node(number);
    nodes.put(number, node);
    return node;
  }

  void wipe(int number) {
    Node node = node(number);
    node.freeBlocks += (long) replicaBlocks * node.replicas.size();
    node.replicas.clear();
    node.incarnation++;
    node.beat = 0;
  }

  void restart(int number) {
    Node node = node(number);
    node.up = true;
    node.incarnation++;
    node.beat = 0;
  }

  /** Every replica has this label from now on. */
  void relabel(VolumeLabel label) {
    for (Node node : nodes.values()) {
      node.replicas.values().forEach(replica -> replica.label = label);
    }
  }

  /** Queues PolarCtrl's messages until {@link #deliver} or {@link #deliverSome}. */
  void send(Address address, StorageMessage message) {
    messages++;
    if (message instanceof ChangeMembers change) {
      String wish = nodesOf(change.voters()) + "/" + nodesOf(change.learners());
      Set<String> changing = group(change.chunk()).changing;
      changing.add(wish + "@" + change.basis());
      assertThat(changing).as("membership changes of %s in progress", change.chunk()).hasSize(1);
    }
    Sent sent = new Sent(address.port(), message);
    lastDeletion = message instanceof DeleteChunk ? sent : lastDeletion;
    inFlight.add(sent);
  }

  void deliver(ControlPlane plane) {
    while (!inFlight.isEmpty()) {
      Sent sent = inFlight.removeFirst();
      handle(sent, plane);
    }
  }

  /** Delivers in any order, loses some, and delivers some twice. */
  void deliverSome(ControlPlane plane, RandomStream random) {
    int count = inFlight.size();
    for (int i = 0; i < count; i++) {
      Sent sent = inFlight.remove(random.nextInt(inFlight.size()));
      int fate = random.nextInt(10);
      if (fate == 0) {
        continue;
      }
      if (fate == 1) {
        inFlight.add(sent);
      }
      if (fate == 2) {
        inFlight.add(sent);
        continue;
      }
      handle(sent, plane);
    }
  }

  private void handle(Sent sent, ControlPlane plane) {
    Node node = nodes.get(sent.node());
    if (!node.up || node.disk == DiskState.FAILED) {
      return;
    }
    switch (sent.message()) {
      case CreateChunk m -> answer(plane, node, m.requestId(), m.chunk(), create(node, m));
      case DeleteChunk m -> answer(plane, node, m.requestId(), m.chunk(), delete(node, m));
      case FenceEpoch m -> answer(plane, node, m.requestId(), m.chunk(), fence(node, m));
      case ChangeMembers m -> {
        Status status = change(node, m);
        if (status != Status.IN_DOUBT) {
          group(m.chunk()).changing.clear();
        }
        answer(plane, node, m.requestId(), m.chunk(), status);
      }
      case AcceptLoss m ->
          answer(plane, node, m.requestId(), m.chunk(), forceSingleMember(node, m));
      case DetachChunk m -> answer(plane, node, m.requestId(), m.chunk(), detach(node, m));
      case ChangeSnapshots m -> answer(plane, node, m.requestId(), m.chunk(), snapshots(node, m));
      case TransferLeadership m -> answer(plane, node, m.requestId(), m.chunk(), handOver(node, m));
      case NameSnapshots m -> answer(plane, node, m.requestId(), m.chunk(), name(node, m));
      default -> throw new AssertionError(sent);
    }
  }

  /** PolarCtrl must not request this while a majority of the chunk works. */
  private Status forceSingleMember(Node node, AcceptLoss m) {
    Group group = group(m.chunk());
    long working = group.voters.stream().filter(voter -> working(m.chunk(), voter)).count();
    assertThat(working * 2).as("working voters of %s", m.chunk()).isLessThan(group.voters.size());
    group.voters = List.of(node.number);
    group.learners = List.of();
    group.commit = node.replicas.get(m.chunk()).applied + 1;
    group.configIndex = group.commit;
    log.add(node.number + " goes on with " + m.chunk() + " alone");
    elect(m.chunk());
    return Status.OK;
  }

  /** The first request starts the operation, and the next finds it complete. */
  private Status detach(Node node, DetachChunk m) {
    Replica replica = node.replicas.get(m.chunk());
    boolean attached = replica != null && replica.origin.present();
    if (attached) {
      replica.origin = CreateChunk.Origin.NONE;
    }
    return attached ? Status.BUSY : Status.OK;
  }

  /** Numbers are never reused, and a chunk must not receive one that the store lacks. */
  private Status snapshots(Node node, ChangeSnapshots m) {
    Group group = group(m.chunk());
    if (group.leader != node.number || !leads(m.chunk())) {
      return Status.NOT_LEADER;
    }
    switch (m.action()) {
      case TAKE -> {
        if (m.snapshot() > group.newestSnapshot) {
          group.snapshots.add(m.snapshot());
        } else if (!group.snapshots.contains(m.snapshot())) {
          return Status.NO_SNAPSHOT;
        }
      }
      case DELETE -> group.snapshots.remove(m.snapshot());
      case RESTORE -> {
        if (!group.snapshots.contains(m.snapshot())) {
          return Status.NO_SNAPSHOT;
        }
        if (m.number() > group.newestSnapshot) {
          log.add("restore " + m.chunk() + " to " + m.snapshot());
          group.restored = m.snapshot();
        }
      }
    }
    group.newestSnapshot = Math.max(group.newestSnapshot, m.number());
    return Status.OK;
  }

  /** A name is assigned once, and only to an existing snapshot. */
  private Status name(Node node, NameSnapshots m) {
    Replica replica = node.replicas.get(m.chunk());
    if (replica == null) {
      return Status.NO_SUCH_CHUNK;
    }
    for (SnapshotName one : m.names()) {
      if (!group(m.chunk()).snapshots.contains(one.number())) {
        return Status.NO_SNAPSHOT;
      }
      SnapshotName before = replica.names.putIfAbsent(one.number(), one);
      assertThat(before == null || before.equals(one)).as("%s after %s", one, before).isTrue();
    }
    return Status.OK;
  }

  private void answer(ControlPlane plane, Node node, long id, ChunkId chunk, Status status) {
    int hint = status == Status.NOT_LEADER ? group(chunk).leader : 0;
    plane.controlReply(new ControlReply(id, node.number, chunk, status, hint, ""));
  }

  private Status create(Node node, CreateChunk m) {
    boolean added = m.members().isEmpty();
    if (added && refuseMoves != null) {
      return refuseMoves;
    }
    Replica existing = node.replicas.get(m.chunk());
    if (existing != null) {
      return existing.generation == m.generation() ? Status.OK : Status.ALREADY_EXISTS;
    }
    boolean behind = node.number == behindWithSnapshots;
    if (m.origin().present() && (behind || !node.replicas.containsKey(m.origin().chunk()))) {
      return Status.BUSY;
    }
    node.replicas.put(m.chunk(), new Replica(m));
    node.freeBlocks -= replicaBlocks;
    if (added) {
      log.add("create " + m.chunk() + " on " + node.number);
    } else {
      groups.computeIfAbsent(m.chunk(), chunk -> new Group(nodesOf(m.members())));
      elect(m.chunk());
    }
    return Status.OK;
  }

  private Status delete(Node node, DeleteChunk m) {
    Replica existing = node.replicas.get(m.chunk());
    if (existing == null || existing.generation > m.upToGeneration()) {
      return Status.OK;
    }
    if (deletedVolumes.contains(m.chunk().volume())) {
      node.replicas.remove(m.chunk());
      node.freeBlocks += replicaBlocks;
      return Status.OK;
    }
    Group group = group(m.chunk());
    assertThat(group.voters)
        .as("voters of %s when %s deletes", m.chunk(), node.number)
        .doesNotContain(node.number);
    assertThat(group.learners).as("learners of %s", m.chunk()).doesNotContain(node.number);
    node.replicas.remove(m.chunk());
    node.freeBlocks += replicaBlocks;
    log.add("delete " + m.chunk() + " on " + node.number);
    return Status.OK;
  }

  private Status fence(Node node, FenceEpoch m) {
    Group group = group(m.chunk());
    if (group.leader != node.number || !leads(m.chunk())) {
      return Status.NOT_LEADER;
    }
    for (int voter : group.voters) {
      Replica replica = node(voter).replicas.get(m.chunk());
      if (node(voter).up && replica != null) {
        if (replica.epoch > m.epoch()) {
          return Status.STALE_EPOCH;
        }
        replica.epoch = m.epoch();
      }
    }
    return Status.OK;
  }

  private Status handOver(Node node, TransferLeadership m) {
    if (refuseMoves != null) {
      return refuseMoves;
    }
    Group group = group(m.chunk());
    if (group.leader != node.number || !leads(m.chunk())) {
      return Status.NOT_LEADER;
    }
    if (!group.voters.contains(m.successor())) {
      return Status.INVALID;
    }
    if (!working(m.chunk(), m.successor()) || !caughtUp(m.chunk(), m.successor())) {
      return Status.BUSY;
    }
    group.leader = m.successor();
    group.term++;
    handOvers++;
    return Status.OK;
  }

  private Status change(Node node, ChangeMembers m) {
    if (refuseMoves != null) {
      return refuseMoves;
    }
    Group group = group(m.chunk());
    if (group.leader != node.number || !leads(m.chunk())) {
      return Status.NOT_LEADER;
    }
    List<Integer> voters = nodesOf(m.voters());
    List<Integer> learners = nodesOf(m.learners());
    if (same(voters, group.voters) && same(learners, group.learners)) {
      return Status.OK;
    }
    if (m.basis() != group.configIndex) {
      return Status.CONFLICT;
    }
    checkChange(m.chunk(), group, voters);
    for (int voter : voters) {
      Replica replica = node(voter).replicas.get(m.chunk());
      if (!group.voters.contains(voter) && replica != null) {
        assertThat(group.commit - replica.applied)
            .as("entries of %s that %s lacks when it is to vote", m.chunk(), voter)
            .isLessThan(20);
      }
      if (!group.voters.contains(voter) && !caughtUp(m.chunk(), voter)) {
        return Status.BUSY;
      }
    }
    group.voters = voters;
    group.learners = learners;
    group.outlier = 0;
    group.commit++;
    group.configIndex = group.commit;
    touched.add(m.chunk());
    log.add("members of " + m.chunk() + " are " + voters + " and " + learners);
    elect(m.chunk());
    return Status.OK;
  }

  /** Checks the invariants of a membership change. */
  private void checkChange(ChunkId chunk, Group group, List<Integer> voters) {
    Set<Integer> gone = new TreeSet<>(group.voters);
    gone.removeAll(voters);
    Set<Integer> come = new TreeSet<>(voters);
    come.removeAll(group.voters);
    assertThat(gone.size() + come.size()).as("voters changed at once in %s", chunk).isLessThan(2);
    if (!gone.isEmpty()) {
      boolean wiped = gone.stream().allMatch(node -> wiped(chunk, node));
      boolean fewer = wiped || remade.contains(chunk);
      assertThat(voters.size())
          .as("voters of %s left when %s goes", chunk, gone)
          .isGreaterThanOrEqualTo(fewer ? group.wanted - 1 : group.wanted);
      long working = voters.stream().filter(voter -> working(chunk, voter)).count();
      assertThat(working * 2)
          .as("working voters of %s among %s", chunk, voters)
          .isGreaterThan(voters.size());
      int newest = group.voters.getLast();
      if (voters.contains(newest) && working(chunk, newest)) {
        assertThat(caughtUp(chunk, newest)).as("%s of %s has caught up", newest, chunk).isTrue();
      }
    }
  }

  /** Also true if the node has stopped since it lost its disk, which PolarCtrl cannot know yet. */
  private boolean wiped(ChunkId chunk, int number) {
    return !node(number).replicas.containsKey(chunk);
  }

  private boolean working(ChunkId chunk, int number) {
    Node node = node(number);
    return node.up && node.disk != DiskState.FAILED && node.replicas.containsKey(chunk);
  }

  private boolean caughtUp(ChunkId chunk, int number) {
    Replica replica = node(number).replicas.get(chunk);
    return replica != null && replica.applied >= group(chunk).commit - 2;
  }

  /** One round of heartbeats, with the groups doing what they would have done meanwhile. */
  void beat(ControlPlane plane) {
    groups.keySet().forEach(this::live);
    for (Node node : nodes.values()) {
      if (node.up) {
        plane.heartbeat(heartbeat(node), reply -> {});
        if (headroomBlocks > 0) {
          plane.diskShares(shares(node));
        }
      }
    }
  }

  private DiskShares shares(Node node) {
    Map<Long, Long> allowances = new TreeMap<>();
    for (ChunkId chunk : node.replicas.keySet()) {
      allowances.put(chunk.volume(), withoutShare.contains(chunk.volume()) ? 0 : headroomBlocks);
    }
    return new DiskShares(node.number, node.freeBlocks, headroomBlocks, allowances, List.of());
  }

  private void live(ChunkId chunk) {
    Group group = group(chunk);
    if (!leads(chunk)) {
      elect(chunk);
    }
    if (!leads(chunk)) {
      return;
    }
    group.commit++;
    for (int voter : group.voters) {
      catchUp(chunk, voter);
    }
    if (learnersCatchUp) {
      group.learners.forEach(learner -> catchUp(chunk, learner));
    }
  }

  private void catchUp(ChunkId chunk, int number) {
    if (working(chunk, number) && !slow.contains(number)) {
      node(number).replicas.get(chunk).applied = group(chunk).commit;
    }
  }

  private boolean leads(ChunkId chunk) {
    Group group = group(chunk);
    long working = group.voters.stream().filter(voter -> working(chunk, voter)).count();
    return working * 2 > group.voters.size()
        && group.voters.contains(group.leader)
        && working(chunk, group.leader);
  }

  private void elect(ChunkId chunk) {
    Group group = group(chunk);
    long working = group.voters.stream().filter(voter -> working(chunk, voter)).count();
    boolean stays = group.voters.contains(group.leader) && working(chunk, group.leader);
    if (stays || working * 2 <= group.voters.size()) {
      return;
    }
    for (int voter : group.voters) {
      if (working(chunk, voter) && caughtUp(chunk, voter)) {
        group.leader = voter;
        group.term++;
        return;
      }
    }
    for (int voter : group.voters) {
      if (working(chunk, voter) && group.commit <= 11) {
        group.leader = voter;
        group.term++;
        return;
      }
    }
  }

  private NodeHeartbeat heartbeat(Node node) {
    List<ChunkReport> reports = new ArrayList<>();
    node.replicas.forEach((chunk, replica) -> reports.add(report(node, chunk, replica)));
    return heartbeat(node, reports);
  }

  /** A heartbeat with only these reports, as a node with many replicas sends it. */
  NodeHeartbeat heartbeat(Node node, List<ChunkReport> reports) {
    node.beat++;
    return new NodeHeartbeat(
        CLUSTER,
        node.number,
        node.incarnation,
        node.beat,
        new Address("h", node.number),
        node.domain,
        node.disk == DiskState.HEALTHY && node.freeBlocks <= 8 ? DiskState.FULL : node.disk,
        "",
        1000,
        node.freeBlocks,
        node.replicas.size(),
        Integer.MAX_VALUE,
        reports,
        NodeMetrics.NONE);
  }

  private ChunkReport report(Node node, ChunkId chunk, Replica replica) {
    Group group = group(chunk);
    boolean leads = group.leader == node.number && leads(chunk);
    boolean learns = group.learners.contains(node.number);
    boolean member = learns || group.voters.contains(node.number);
    ChunkRole role = learns ? ChunkRole.LEARNER : ChunkRole.FOLLOWER;
    if (leads) {
      role = ChunkRole.LEADER;
    } else if (node.disk == DiskState.FAILED) {
      role = ChunkRole.FAILED;
    }
    return new ChunkReport(
        chunk,
        CHUNK_BYTES,
        role,
        group.term,
        group.leader,
        replica.epoch,
        replica.applied,
        leads ? group.commit : replica.applied,
        replica.applied,
        replicaBlocks,
        new ChunkReport.Health(
            0, 0, 0, 0, 0, leads ? group.divergent : 0, leads ? group.outlier : 0),
        member ? group.voters : replica.firstMembers,
        member ? group.learners : List.of(),
        member ? group.configIndex : 0,
        replica.generation,
        replica.label,
        replica.io,
        snapshots(chunk, group, replica, node.beat));
  }

  /** Names are reported one at a time, so that a recovery has to wait for all of them. */
  private static SnapshotReport snapshots(ChunkId chunk, Group group, Replica replica, long beat) {
    List<Integer> live = List.copyOf(group.snapshots);
    TreeSet<Integer> unnamed = new TreeSet<>(chunk.index() == 0 ? live : List.of());
    unnamed.removeAll(replica.names.keySet());
    List<SnapshotName> names = List.copyOf(replica.names.values());
    return new SnapshotReport(
        group.newestSnapshot,
        live.isEmpty() ? 0 : live.getFirst(),
        group.restored,
        chunk.index() == 0 ? live : List.of(),
        replica.origin,
        List.copyOf(unnamed),
        names.isEmpty() ? List.of() : List.of(names.get((int) (beat % names.size()))));
  }

  Group group(ChunkId chunk) {
    return groups.get(chunk);
  }

  static List<Integer> nodesOf(List<GroupMember> members) {
    return members.stream().map(GroupMember::node).toList();
  }

  private static boolean same(List<Integer> some, List<Integer> others) {
    return new TreeSet<>(some).equals(new TreeSet<>(others));
  }
}
