package io.polarj.verify.storage.cluster;

import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimFabric;
import io.polarj.polarctrl.state.Operator;
import io.polarj.polarctrl.view.ClusterView;
import io.polarj.verify.storage.history.Violation;
import java.util.List;

/**
 * Simulates hours without PolarCtrl, with a fault on a leader every few minutes. Clients must
 * recover each time without route updates. They send few requests, so the hours cost no more than
 * seconds of a normal run.
 */
final class CtrlOutage {
  private static final long SECOND = 1_000_000_000L;
  private static final long MINUTE = 60 * SECOND;

  /** The maximum think time of a client. */
  private static final long THINK_NANOS = 20 * SECOND;

  private final SimFabric fabric;
  private final List<ServerNode> nodes;
  private final List<Mount> mounts;
  private final CtrlHost polarCtrl;
  private final RandomStream rng;
  private final VirtualTime time;
  private ClusterView found;

  CtrlOutage(
      SimFabric fabric,
      List<ServerNode> nodes,
      List<Mount> mounts,
      CtrlHost polarCtrl,
      RandomStream rng,
      VirtualTime time) {
    this.fabric = fabric;
    this.nodes = nodes;
    this.mounts = mounts;
    this.polarCtrl = polarCtrl;
    this.rng = rng;
    this.time = time;
  }

  /** Stops PolarCtrl for one to two hours and then restarts it. */
  void run() {
    mounts.forEach(mount -> mount.setThinkTime(THINK_NANOS));
    time.until("the volume is mounted", () -> mounts.stream().allMatch(Mount::opened));
    polarCtrl.kill();
    passHours();
    polarCtrl.start();
  }

  /** Checks that PolarCtrl declares no node lost and plans no repair after the outage. */
  void checkNoRepairs(int chunks) {
    time.until(
        "PolarCtrl reports a healthy cluster",
        () -> {
          ClusterView view = look();
          if (view != null && view.lost() > 0) {
            throw new Violation(
                "PolarCtrl's own downtime does not count against nodes", view.toString());
          }
          return view != null
              && view.up() == nodes.size()
              && view.healthy() == chunks
              && view.openPlans() + view.waiting() == 0;
        });
  }

  /** Returns PolarCtrl's latest cluster view, or null if there is none yet. */
  @SuppressWarnings("FutureReturnValueIgnored") // A failed poll is repeated.
  private ClusterView look() {
    if (polarCtrl.server() != null) {
      polarCtrl.server().ask(Operator::cluster).thenAccept(answer -> found = answer);
    }
    return found;
  }

  private void passHours() {
    long left = 60 * MINUTE + rng.nextLong(60 * MINUTE);
    while (left > 0) {
      long calm = MINUTE + rng.nextLong(14 * MINUTE);
      time.pass(calm);
      ServerNode leader = nodes.stream().filter(ServerNode::leads).findFirst().orElseThrow();
      String fault = inject(leader);
      awaitProgress("after node " + leader.id() + " " + fault);
      long lasting = rng.nextLong(2 * MINUTE);
      time.pass(lasting);
      fabric.unblockAll();
      if (!leader.host().running()) {
        leader.host().start();
      }
      awaitProgress("after the fault was healed");
      left -= calm + lasting;
    }
  }

  private String inject(ServerNode leader) {
    return switch (rng.nextInt(4)) {
      case 0 -> {
        leader.host().crash();
        yield "lost power";
      }
      case 1 -> {
        leader.host().pause(SECOND * (2 + rng.nextLong(30)));
        yield "was paused";
      }
      case 2 -> {
        for (ServerNode other : nodes) {
          fabric.block(leader.host().address(), other.host().address());
          fabric.block(other.host().address(), leader.host().address());
        }
        yield "was isolated";
      }
      default -> {
        for (ServerNode node : nodes) {
          node.host().crash();
          node.host().start();
        }
        yield "lost power with all others";
      }
    };
  }

  private void awaitProgress(String when) {
    int[] before = mounts.stream().mapToInt(Mount::served).toArray();
    time.until(
        "clients continue without PolarCtrl " + when,
        () -> {
          for (int i = 0; i < before.length; i++) {
            if (mounts.get(i).served() == before[i]) {
              return false;
            }
          }
          return true;
        });
  }
}
