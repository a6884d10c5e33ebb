package io.polarj.polarctrl.state.repair;

import io.polarj.polarctrl.store.StoredPlan;
import java.util.List;

/**
 * The next step of a plan. It is always derived from the members that the leader reports, so it
 * does not depend on what PolarCtrl remembers or on who changed them.
 *
 * <p>In a move, the target creates an empty replica, becomes a learner, catches up and becomes a
 * voter. Only then is the source removed. Each step makes at most one membership change.
 */
public enum PlanStep {
  /** Other plans have the slots. */
  QUEUED("waits for a free slot"),
  NO_LEADER("waits for the chunk to have a leader"),
  TARGET_SILENT("waits for the target's heartbeats"),
  CREATE("creates a replica on the target"),
  ADD_LEARNER("adds the target as a learner"),
  CATCH_UP("the target is catching up"),
  PROMOTE("promotes the target to a voter"),
  /** The other replicas are not healthy enough to remove one. */
  NOT_SAFE("waits until the other replicas are healthy"),
  REMOVE("removes the source"),
  DROP_LEARNER("removes the learner"),
  FINISH("done"),
  ABANDON("undone");

  private final String text;

  PlanStep(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }

  /** Whether the plan is blocked until something else changes. */
  boolean waits() {
    return this == NO_LEADER || this == TARGET_SILENT || this == NOT_SAFE;
  }

  /**
   * The inputs of the decision.
   *
   * @param healthyOthers the number of healthy voters other than the source
   * @param targetCreated whether the target has the replica that this plan creates
   */
  record Situation(
      boolean leaderKnown,
      List<Integer> voters,
      List<Integer> learners,
      int healthyOthers,
      boolean sourceHealthy,
      boolean targetUp,
      boolean targetCreated,
      boolean targetCaughtUp) {}

  static PlanStep next(StoredPlan plan, Situation now) {
    if (!now.leaderKnown) {
      return NO_LEADER;
    }
    boolean sourceVotes = plan.source() != 0 && now.voters.contains(plan.source());
    if (plan.target() == 0) {
      if (plan.cancelled()) {
        return ABANDON;
      }
      return sourceVotes ? removal(now) : FINISH;
    }
    if (now.voters.contains(plan.target())) {
      if (!sourceVotes) {
        return FINISH;
      }
      if (!now.targetUp) {
        return TARGET_SILENT;
      }
      return now.targetCaughtUp ? removal(now) : CATCH_UP;
    }
    boolean learns = now.learners.contains(plan.target());
    if (plan.cancelled()) {
      return learns ? DROP_LEARNER : ABANDON;
    }
    if (!now.targetUp) {
      return TARGET_SILENT;
    }
    if (learns) {
      return now.targetCaughtUp ? PROMOTE : CATCH_UP;
    }
    return now.targetCreated ? ADD_LEARNER : CREATE;
  }

  /**
   * A healthy voter is removed only if all others are healthy. An unhealthy one is removed as soon
   * as a majority of the others is healthy.
   */
  private static PlanStep removal(Situation now) {
    int others = now.voters.size() - 1;
    int needed = now.sourceHealthy ? others : others / 2 + 1;
    return others > 0 && now.healthyOthers >= needed ? REMOVE : NOT_SAFE;
  }
}
