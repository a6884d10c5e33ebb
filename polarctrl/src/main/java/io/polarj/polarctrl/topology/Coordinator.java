package io.polarj.polarctrl.topology;

import io.polarj.platform.net.Link;
import io.polarj.polarctrl.topology.TopologyMessage.CommandResult;
import io.polarj.polarctrl.topology.TopologyMessage.MemberHeartbeat;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyCommand;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.polarctrl.topology.TopologyMessage.WatchTopology;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * PolarCtrl's side of failover: runs an {@link Election} per volume and pushes each change to the
 * nodes and observers. Confined to PolarCtrl's loop.
 */
public final class Coordinator {
  private static final int SUBSCRIPTION_TICKS = 50;
  private static final int REMEMBERED_RESULTS = 256;

  /** What elections need from the rest of the control plane. */
  public interface Storage {
    /** The newest fencing epoch issued for the volume, or 0. */
    long epoch(String volume);

    /** The owner of the volume's unexpired writer lease, or an empty string. */
    String liveWriter(String volume);

    /** Whether every chunk of the volume has a leader and a majority. */
    boolean available(String volume);

    /** Stores the topology durably, or throws. */
    void save(Topology topology);

    /**
     * False for an instance that has no database, or no longer has one. Its nodes get no answer.
     */
    default boolean holdsElection(String volume) {
      return true;
    }
  }

  private record Subscriber(Link link, long echoNanos, long heardTick) {}

  private final class Group {
    final Election election;
    final Map<String, Subscriber> subscribers = new TreeMap<>();
    TopologyView published;

    Group(Topology topology) {
      election = new Election(topology, storage);
    }

    void subscribe(String key, Link link, long sentNanos) {
      Subscriber subscriber = new Subscriber(link, sentNanos, tick);
      subscribers.put(key, subscriber);
      if (!publishIfChanged()) {
        send(subscriber);
      }
    }

    boolean publishIfChanged() {
      TopologyView view = election.view(0, 0);
      if (view.equals(published)) {
        return false;
      }
      published = view;
      subscribers.values().forEach(this::send);
      return true;
    }

    void send(Subscriber to) {
      to.link().send(election.view(to.echoNanos(), ++version));
    }
  }

  private final Storage storage;
  private final Map<String, Group> groups = new TreeMap<>();
  private final LinkedHashMap<Long, CommandResult> results = new LinkedHashMap<>();
  private long tick;
  private long version;

  public Coordinator(Storage storage) {
    this.storage = storage;
  }

  /** Loads a stored topology. Its primary gets a full timeout to report. */
  public void restore(Topology topology) {
    groups.put(topology.volume(), new Group(topology));
  }

  /**
   * Must be called every {@link TopologyMessage#TICK_NANOS}, without making up for missed ticks.
   */
  public void tick() {
    tick++;
    groups.keySet().removeIf(volume -> !storage.holdsElection(volume));
    for (Group group : groups.values()) {
      group
          .subscribers
          .values()
          .removeIf(subscriber -> tick - subscriber.heardTick() > SUBSCRIPTION_TICKS);
      // Without a node or an observer, as in a sleeping instance, nothing can change.
      if (!group.subscribers.isEmpty()) {
        group.election.tick();
        group.publishIfChanged();
      }
    }
  }

  public void onMessage(Link from, TopologyMessage message) {
    switch (message) {
      case MemberHeartbeat beat when !storage.holdsElection(beat.volume()) -> {}
      case WatchTopology watch when !storage.holdsElection(watch.volume()) -> {}
      case TopologyCommand command when !storage.holdsElection(command.volume()) -> {}
      case MemberHeartbeat beat -> {
        Group group = group(beat.volume());
        if (group.election.heartbeat(beat)) {
          group.subscribe("node " + beat.member().name(), from, beat.sentNanos());
        }
      }
      case WatchTopology watch ->
          group(watch.volume()).subscribe("observer " + watch.clientId(), from, watch.sentNanos());
      case TopologyCommand command -> from.send(execute(command));
      case TopologyView _, CommandResult _ -> {}
    }
  }

  private CommandResult execute(TopologyCommand command) {
    Group group = group(command.volume());
    CommandResult result =
        results.computeIfAbsent(
            command.requestId(), id -> new CommandResult(id, group.election.execute(command)));
    if (results.size() > REMEMBERED_RESULTS) {
      results.pollFirstEntry();
    }
    group.publishIfChanged();
    return result;
  }

  private Group group(String volume) {
    return groups.computeIfAbsent(volume, name -> new Group(Topology.empty(name)));
  }
}
