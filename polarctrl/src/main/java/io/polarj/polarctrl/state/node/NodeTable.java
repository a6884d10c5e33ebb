package io.polarj.polarctrl.state.node;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.state.placement.FailureDomain;
import io.polarj.polarctrl.state.placement.Placement;
import io.polarj.polarctrl.store.NodeAdmin;
import io.polarj.polarctrl.store.StoredNode;
import io.polarj.polarctrl.view.NodeState;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.NodeHeartbeat;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The ChunkServers and their liveness. A node without heartbeats is only suspect. It becomes lost
 * through an operator's command, or after {@code ctrl.node.loss}. That timeout does not count
 * PolarCtrl's own pauses, and expires only while a majority of the nodes is up.
 */
public final class NodeTable {
  /** A ChunkServer; {@code beat} is null until it reports to this incarnation of PolarCtrl. */
  public static final class Node {
    private StoredNode stored;
    private NodeHeartbeat beat;
    private long heardNanos;
    private long healthyNanos;

    private Node(StoredNode stored, long nowNanos) {
      this.stored = stored;
      this.heardNanos = nowNanos;
      this.healthyNanos = nowNanos;
    }

    public int number() {
      return stored.node();
    }

    public StoredNode stored() {
      return stored;
    }

    public NodeHeartbeat beat() {
      return beat;
    }

    public long heardNanos() {
      return heardNanos;
    }
  }

  private final TreeMap<Integer, Node> nodes = new TreeMap<>();
  private final long timeoutNanos;
  private final long lossNanos;
  private final PauseDetector pauses;
  private IntToDoubleFunction requests = node -> 0;

  /** With a {@code lossNanos} of 0, missed heartbeats never make a node lost. */
  public NodeTable(long timeoutNanos, long lossNanos) {
    this.timeoutNanos = timeoutNanos;
    this.lossNanos = lossNanos;
    this.pauses = new PauseDetector(timeoutNanos);
  }

  /** Sets the source of each node's client requests per second. */
  public void requestsBy(IntToDoubleFunction source) {
    requests = source;
  }

  public void restore(StoredNode node, long nowNanos) {
    nodes.put(node.node(), new Node(node, nowNanos));
  }

  /**
   * Returns the record to save before the heartbeat is recorded, or null if nothing has changed.
   */
  public StoredNode toSave(NodeHeartbeat beat) {
    Node known = nodes.get(beat.node());
    if (known == null) {
      return new StoredNode(beat.node(), beat.address(), beat.failureDomain());
    }
    StoredNode now = known.stored.at(beat.address(), beat.failureDomain());
    if (now.admin() == NodeAdmin.LOST_BY_SILENCE && beat.disk() != DiskState.FAILED) {
      now = now.withAdmin(NodeAdmin.IN_SERVICE, 0);
    }
    return known.stored.equals(now) ? null : now;
  }

  /** {@code changed} is the result of {@link #toSave}, and has been saved. */
  public void heard(NodeHeartbeat beat, StoredNode changed, long nowNanos) {
    Node node = nodes.get(beat.node());
    if (node == null) {
      node = new Node(changed, nowNanos);
      nodes.put(beat.node(), node);
    } else if (changed != null) {
      node.stored = changed;
    }
    node.beat = beat;
    node.heardNanos = nowNanos;
    if (beat.disk() != DiskState.FAILED) {
      node.healthyNanos = nowNanos;
    }
  }

  public void saved(StoredNode changed) {
    nodes.get(changed.node()).stored = changed;
  }

  /**
   * Returns the records to save for nodes that have timed out. Must be called often, because a long
   * gap between calls counts as a pause of PolarCtrl.
   */
  public List<StoredNode> tick(long nowNanos) {
    long pauseNanos = pauses.pauseUntil(nowNanos);
    if (pauseNanos > 0) {
      for (Node node : nodes.values()) {
        node.heardNanos = earlier(node.heardNanos + pauseNanos, nowNanos);
        node.healthyNanos = earlier(node.healthyNanos + pauseNanos, nowNanos);
      }
    }
    List<StoredNode> lost = new ArrayList<>();
    if (lossNanos > 0 && majorityUp(nowNanos)) {
      for (Node node : nodes.values()) {
        boolean counted = node.stored.admin() == NodeAdmin.IN_SERVICE;
        if (counted && nowNanos - node.healthyNanos >= lossNanos) {
          lost.add(node.stored.withAdmin(NodeAdmin.LOST_BY_SILENCE, 0));
        }
      }
    }
    return lost;
  }

  private static long earlier(long some, long other) {
    return some - other < 0 ? some : other;
  }

  /** Otherwise it is more likely that PolarCtrl is partitioned. */
  private boolean majorityUp(long nowNanos) {
    int known = 0;
    int up = 0;
    for (Node node : nodes.values()) {
      if (!node.stored.admin().lost()) {
        known++;
        up += live(node, nowNanos) ? 1 : 0;
      }
    }
    return up * 2 > known;
  }

  public NodeState state(int number, long nowNanos) {
    Node node = nodes.get(number);
    if (node == null || node.stored.admin().lost()) {
      return NodeState.LOST;
    }
    return live(node, nowNanos) ? NodeState.UP : NodeState.SUSPECT;
  }

  public boolean up(int number, long nowNanos) {
    return state(number, nowNanos) == NodeState.UP;
  }

  /** Whether PolarCtrl started too recently to know if the node is running. */
  public boolean awaited(int number, long nowNanos) {
    Node node = nodes.get(number);
    return state(number, nowNanos) == NodeState.SUSPECT
        && node.beat == null
        && nowNanos - node.heardNanos < timeoutNanos;
  }

  /** The time since a known node last reported a working disk. */
  public long silentNanos(int number, long nowNanos) {
    return nowNanos - nodes.get(number).healthyNanos;
  }

  /** Whether the node is running, even if it was declared lost. */
  public boolean responds(int number, long nowNanos) {
    Node node = nodes.get(number);
    return node != null && live(node, nowNanos);
  }

  public NodeAdmin admin(int number) {
    Node node = nodes.get(number);
    return node == null ? NodeAdmin.LOST_BY_ORDER : node.stored.admin();
  }

  /** Null when no such node ever reported. */
  public Node find(int number) {
    return nodes.get(number);
  }

  int count() {
    return nodes.size();
  }

  public Iterable<Node> all() {
    return nodes.values();
  }

  /** Null when no such node ever reported. */
  public Address address(int node) {
    Node known = nodes.get(node);
    return known == null ? null : known.stored.address();
  }

  public FailureDomain domain(int node) {
    Node known = nodes.get(node);
    return FailureDomain.of(known == null ? "node-" + node : known.stored.failureDomain());
  }

  public List<GroupMember> members(List<Integer> numbers) {
    List<GroupMember> members = new ArrayList<>();
    for (int number : numbers) {
      Address address = address(number);
      if (address != null) {
        members.add(new GroupMember(number, address));
      }
    }
    return members;
  }

  public List<GroupMember> addresses() {
    return members(new ArrayList<>(nodes.keySet()));
  }

  /**
   * The nodes that can accept replicas now, in order of their numbers.
   *
   * @param provisioned by node, the total size of the chunks that it holds
   */
  public List<Placement.Candidate> candidates(SortedMap<Integer, Long> provisioned, long nowNanos) {
    return nodes(provisioned, nowNanos, node -> node.beat.disk() == DiskState.HEALTHY);
  }

  /** Why the node is not among the {@link #candidates}, or an empty string if it is. */
  public String obstacle(int number, long nowNanos) {
    Node node = nodes.get(number);
    String condition = node == null ? "is unknown" : condition(node, nowNanos);
    return condition.isEmpty() ? "" : "ChunkServer " + number + " " + condition;
  }

  /** The obstacles of all nodes as a remark to append to a message, or an empty string. */
  public String obstacles(long nowNanos) {
    String all =
        nodes.keySet().stream()
            .map(number -> obstacle(number, nowNanos))
            .filter(obstacle -> !obstacle.isEmpty())
            .collect(Collectors.joining("; "));
    boolean full =
        nodes.values().stream()
            .anyMatch(node -> live(node, nowNanos) && node.beat.disk() == DiskState.FULL);
    String remedy = full ? "; free space, or run `polarj disk grow`" : "";
    return all.isEmpty() ? "" : " (" + all + remedy + ")";
  }

  private String condition(Node node, long nowNanos) {
    if (node.stored.admin() != NodeAdmin.IN_SERVICE) {
      return node.stored.admin().lost() ? "is lost" : "is decommissioned";
    }
    if (!heard(node, nowNanos)) {
      return "is down";
    }
    return switch (node.beat.disk()) {
      case HEALTHY -> "";
      case FULL -> "is full";
      case RECOVERING -> "is still starting";
      case FAILED -> "has a failed disk";
      case FAILING -> "has a failing disk";
      case SLOW -> "has a slow disk";
    };
  }

  /** The {@link #candidates} and the nodes whose disks are slow. */
  public List<Placement.Candidate> healthyOrSlow(
      SortedMap<Integer, Long> provisioned, long nowNanos) {
    return nodes(
        provisioned,
        nowNanos,
        node -> node.beat.disk() == DiskState.HEALTHY || node.beat.disk() == DiskState.SLOW);
  }

  /** The node's replica limit; unlimited until it has reported one. */
  public int maxChunks(int number) {
    Node node = nodes.get(number);
    return node == null || node.beat == null ? Integer.MAX_VALUE : node.beat.maxChunks();
  }

  /** The nodes from which replicas can be moved: all live ones, however full or slow. */
  public List<Placement.Candidate> sources(SortedMap<Integer, Long> provisioned, long nowNanos) {
    return nodes(provisioned, nowNanos, node -> true);
  }

  /** The nodes in service, whether or not they are reachable now. */
  public List<Placement.Candidate> inService(SortedMap<Integer, Long> provisioned) {
    return nodes(provisioned, node -> node.beat != null);
  }

  private List<Placement.Candidate> nodes(
      SortedMap<Integer, Long> provisioned, long nowNanos, Predicate<Node> filter) {
    return nodes(provisioned, node -> live(node, nowNanos) && filter.test(node));
  }

  private List<Placement.Candidate> nodes(
      SortedMap<Integer, Long> provisioned, Predicate<Node> filter) {
    List<Placement.Candidate> found = new ArrayList<>();
    for (Node node : nodes.values()) {
      if (node.stored.admin() == NodeAdmin.IN_SERVICE && filter.test(node)) {
        found.add(
            new Placement.Candidate(
                node.stored.node(),
                FailureDomain.of(node.stored.failureDomain()),
                node.beat.totalBlocks() << 16,
                node.beat.freeBlocks() << 16,
                provisioned.getOrDefault(node.stored.node(), 0L),
                requests.applyAsDouble(node.stored.node())));
      }
    }
    return found;
  }

  public boolean live(Node node, long nowNanos) {
    return node.beat != null
        && node.beat.disk() != DiskState.FAILED
        && nowNanos - node.heardNanos < timeoutNanos;
  }

  /** Whether a heartbeat arrived within the timeout, regardless of the disk's state. */
  public boolean heard(Node node, long nowNanos) {
    return node.beat != null && nowNanos - node.heardNanos < timeoutNanos;
  }
}
