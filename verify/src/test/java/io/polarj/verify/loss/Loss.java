package io.polarj.verify.loss;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A set of lost hosts. Each set occurs with and without PolarCtrl's majority, which covers every
 * choice of PolarCtrl hosts.
 */
@NullMarked
record Loss(Deployment deployment, List<String> hosts, boolean takesStore) {
  /** What an operator must accept, the mildest first. */
  enum Cost {
    NO_COMMAND,
    COMMANDS,
    LOST_WRITES,
    RESTORE
  }

  /** All losses, up to symmetry. */
  static List<Loss> all() {
    List<Loss> losses = new ArrayList<>();
    for (Deployment deployment : Deployment.values()) {
      Map<List<String>, List<String>> byShape = new LinkedHashMap<>();
      deployment.subsets().forEach(lost -> byShape.putIfAbsent(deployment.shapeOf(lost), lost));
      for (List<String> lost : byShape.values()) {
        losses.add(new Loss(deployment, lost, false));
        losses.add(new Loss(deployment, lost, true));
      }
    }
    return losses;
  }

  /** Follows from the quorums alone, for a cluster with its first members. */
  Cost expectedCost() {
    int left = deployment.copies() - hosts.size();
    boolean lacksLog = deployment.usesLog() && left * 2 < deployment.copies();
    boolean lacksPages = hosts.stream().filter(deployment::hasPageServer).count() == 3;
    if (left == 0 || lacksLog || lacksPages) {
      return Cost.RESTORE;
    }
    if (left < hosts.size()) {
      return Cost.LOST_WRITES;
    }
    return takesStore || left == hosts.size() ? Cost.COMMANDS : Cost.NO_COMMAND;
  }

  @Override
  public String toString() {
    return deployment + " without " + hosts + (takesStore ? " and PolarCtrl's majority" : "");
  }
}
