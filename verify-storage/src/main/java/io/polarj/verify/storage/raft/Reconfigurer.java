package io.polarj.verify.storage.raft;

import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetwork;
import io.polarj.storage.protocol.ChangeMembers;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.raft.Outcome;
import io.polarj.storage.raft.log.Membership;
import io.polarj.verify.storage.fault.SimHost;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Requests random membership changes and leadership transfers. It can also replace the disks of
 * non-voters, and of one voter at a time until the group has removed that voter.
 */
final class Reconfigurer {
  private static final long MILLI = 1_000_000L;

  private final SimLoop loop;
  private final RandomStream random;
  private final GroupChecker checker;
  private final List<SimNode> nodes;
  private final boolean replacesDisks;
  private final DiskLoss around;
  private final TreeMap<Integer, Link> links = new TreeMap<>();
  private int lost;
  private long changedFrom = -1;
  private long requests;
  private boolean stopped;

  /** Schedules a disk loss at a harmful moment. */
  @FunctionalInterface
  interface DiskLoss {
    /** {@code others} are the other voters, or empty if the victim is not a voter. */
    void happens(SimHost victim, List<SimHost> others, Runnable replace);
  }

  Reconfigurer(
      SimLoop loop,
      SimNetwork network,
      RandomStream random,
      GroupChecker checker,
      List<SimNode> nodes,
      boolean replacesDisks,
      DiskLoss around) {
    this.around = around;
    this.loop = loop;
    this.random = random;
    this.checker = checker;
    this.nodes = nodes;
    this.replacesDisks = replacesDisks;
    for (SimNode node : nodes) {
      Address address = SimNode.address(node.id());
      links.put(node.id(), network.connect(address, (link, message) -> {}));
    }
  }

  void start() {
    loop.schedule(MILLI * (300 + random.nextLong(700)), this::act);
  }

  void stop() {
    stopped = true;
  }

  private void act() {
    if (stopped) {
      return;
    }
    Membership current = checker.newest();
    if (!current.unknown()) {
      if (!current.votes(lost)) {
        lost = 0;
      }
      switch (random.nextInt(8)) {
        case 0, 2 -> {
          if (replacesDisks) {
            replaceDisk(current);
          }
        }
        case 1 -> handOver();
        default -> change(current);
      }
    }
    loop.schedule(MILLI * (20 + random.nextLong(600)), this::act);
  }

  private void replaceDisk(Membership current) {
    SimNode victim = nodes.get(random.nextInt(nodes.size()));
    if (mayLose(victim, current)) {
      List<SimHost> others =
          nodes.stream()
              .filter(node -> node != victim && current.votes(node.id()))
              .map(SimNode::host)
              .toList();
      around.happens(
          victim.host(),
          current.votes(victim.id()) ? others : List.of(),
          () -> {
            Membership now = checker.newest();
            if (!stopped && mayLose(victim, now)) {
              lost = now.votes(victim.id()) ? victim.id() : lost;
              victim.wipe();
              victim.host().start();
            }
          });
    }
  }

  /** Losing a second voter, or any voter during a voter change, may exceed the fault model. */
  private boolean mayLose(SimNode victim, Membership current) {
    boolean alone = lost == 0 && current.voters().size() >= 3;
    return changedFrom != current.number() && (alone || !current.votes(victim.id()));
  }

  private void handOver() {
    for (SimNode node : nodes) {
      if (node.replica() != null && node.replica().leads()) {
        int successor = nodes.get(random.nextInt(nodes.size())).id();
        node.replica().transfer(successor, (Outcome outcome) -> {});
        return;
      }
    }
  }

  private void change(Membership current) {
    List<GroupMember> voters = new ArrayList<>(current.voters());
    List<GroupMember> learners = new ArrayList<>(current.learners());
    int node =
        lost != 0 && random.chance(0.5) ? lost : nodes.get(random.nextInt(nodes.size())).id();
    boolean voted = voters.removeIf(member -> member.node() == node);
    boolean learned = learners.removeIf(member -> member.node() == node);
    GroupMember member = new GroupMember(node, SimNode.address(node));
    if (voted) {
      if (voters.size() < 2 || (lost != 0 && node != lost)) {
        return;
      }
      changedFrom = current.number();
    } else if (learned) {
      if (random.chance(0.8) && voters.size() < 4) {
        voters.add(member);
        changedFrom = current.number();
      }
    } else {
      learners.add(member);
    }
    long basis = current.number();
    ChangeMembers request = new ChangeMembers(++requests, SimNode.CHUNK, voters, learners, basis);
    links.values().forEach(link -> link.send(request));
  }
}
