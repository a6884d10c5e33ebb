package io.polarj.polarctrl.state.repair;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.state.node.ChunkHealth;
import io.polarj.polarctrl.state.node.ControlCalls;
import io.polarj.polarctrl.state.node.NodeTable;
import io.polarj.polarctrl.state.node.ReportTable;
import io.polarj.polarctrl.state.volume.ControlParts;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.OrphanedReplica;
import io.polarj.polarctrl.store.StoreChange;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.DeleteChunk;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.StorageMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes orphaned replicas. A replica is deleted only while its node is up and the chunk's leader
 * lists it as neither a voter nor a learner.
 */
public final class OrphanTable {
  private static final Logger LOG = LoggerFactory.getLogger(OrphanTable.class);
  private static final long RETRY_NANOS = 5_000_000_000L;
  private static final int MAX_REQUESTS = 16;

  /** How long an unrecorded non-member must be reported before it counts as orphaned. */
  private static final long STRAY_NANOS = 60_000_000_000L;

  private record Stray(ChunkId chunk, int node, long generation) {}

  private static final class Entry {
    final OrphanedReplica orphan;
    long requestId;
    long dueNanos;
    boolean warned;

    Entry(OrphanedReplica orphan, long dueNanos) {
      this.orphan = orphan;
      this.dueNanos = dueNanos;
    }
  }

  private final NodeTable nodes;
  private final ReportTable reports;
  private final ControlCalls calls;
  private final CtrlStore store;
  private final BiConsumer<Address, StorageMessage> send;
  private final TreeMap<ChunkId, TreeMap<Integer, Entry>> entries = new TreeMap<>();
  private final TreeMap<Long, Entry> requests = new TreeMap<>();
  private final LinkedHashMap<Stray, Long> strays = new LinkedHashMap<>();
  private long nowNanos;

  public OrphanTable(ControlParts parts, BiConsumer<Address, StorageMessage> send) {
    this.nodes = parts.nodes();
    this.reports = parts.reports();
    this.calls = parts.calls();
    this.store = parts.store();
    this.send = send;
  }

  public void restore(List<OrphanedReplica> orphans) {
    orphans.forEach(this::add);
  }

  /** Adds an orphan that has already been saved. */
  void add(OrphanedReplica orphan) {
    entries
        .computeIfAbsent(orphan.chunk(), chunk -> new TreeMap<>())
        .put(orphan.node(), new Entry(orphan, nowNanos));
  }

  /**
   * Finds non-members that are not recorded as orphans. A delayed message may have created them, or
   * their record was in a lost store. Must be called about once per second for every chunk without
   * a plan.
   */
  void findStrays(ChunkHealth.Assessment chunk, long now) {
    if (!chunk.changeable()) {
      return;
    }
    for (var found : reports.replicas(chunk.chunk()).entrySet()) {
      int node = found.getKey();
      boolean member = chunk.voters().contains(node) || chunk.learners().contains(node);
      if (member || has(chunk.chunk(), node)) {
        continue;
      }
      Stray stray = new Stray(chunk.chunk(), node, found.getValue().report().generation());
      long since = strays.computeIfAbsent(stray, key -> now);
      if (now - since >= STRAY_NANOS) {
        strays.remove(stray);
        OrphanedReplica orphan = new OrphanedReplica(stray.chunk(), node, stray.generation());
        store.save(new StoreChange().orphan(orphan));
        add(orphan);
        LOG.info(
            "chunk {}: the replica on node {} is not a member and will be deleted",
            stray.chunk(),
            node);
      }
    }
  }

  /** Forgets the chunk's non-members, because its plan may make one of them a member. */
  void forgetStrays(ChunkId chunk) {
    strays.keySet().removeIf(stray -> stray.chunk().equals(chunk));
  }

  /** Forgets a deleted volume, all of whose replicas are deleted anyway. */
  public void deleted(long volume) {
    entries.keySet().removeIf(chunk -> chunk.volume() == volume);
    requests.values().removeIf(entry -> entry.orphan.chunk().volume() == volume);
  }

  boolean has(ChunkId chunk, int node) {
    TreeMap<Integer, Entry> ofChunk = entries.get(chunk);
    return ofChunk != null && ofChunk.containsKey(node);
  }

  public int count() {
    return entries.values().stream().mapToInt(TreeMap::size).sum();
  }

  public int countOn(int node) {
    return (int) entries.values().stream().filter(ofChunk -> ofChunk.containsKey(node)).count();
  }

  public void tick(long now) {
    nowNanos = now;
    for (TreeMap<Integer, Entry> ofChunk : entries.values()) {
      for (Entry entry : ofChunk.values()) {
        if (now - entry.dueNanos >= 0) {
          requests.remove(entry.requestId);
          if (requests.size() < MAX_REQUESTS && deletable(entry.orphan)) {
            delete(entry);
          }
        }
      }
    }
  }

  private boolean deletable(OrphanedReplica orphan) {
    ReportTable.Leader leader = reports.leader(orphan.chunk());
    return nodes.responds(orphan.node(), nowNanos)
        && leader != null
        && !leader.report().voters().contains(orphan.node())
        && !leader.report().learners().contains(orphan.node());
  }

  private void delete(Entry entry) {
    OrphanedReplica orphan = entry.orphan;
    entry.requestId = calls.newId();
    entry.dueNanos = nowNanos + RETRY_NANOS;
    requests.put(entry.requestId, entry);
    send.accept(
        nodes.address(orphan.node()),
        new DeleteChunk(entry.requestId, orphan.chunk(), orphan.upToGeneration()));
  }

  /** Returns false if the reply is not for a deletion. */
  public boolean replied(ControlReply reply) {
    Entry entry = requests.remove(reply.requestId());
    if (entry == null) {
      return false;
    }
    OrphanedReplica orphan = entry.orphan;
    if (reply.status() == Status.OK && orphan.chunk().equals(reply.chunk())) {
      store.save(new StoreChange().cleared(orphan));
      TreeMap<Integer, Entry> ofChunk = entries.get(orphan.chunk());
      ofChunk.remove(orphan.node());
      if (ofChunk.isEmpty()) {
        entries.remove(orphan.chunk());
      }
    } else if (!entry.warned) {
      entry.warned = true;
      LOG.warn(
          "chunk {}: node {} refuses to delete its replica: {} {}; retrying",
          orphan.chunk(),
          orphan.node(),
          reply.status(),
          reply.message());
    }
    return true;
  }
}
