package io.polarj.polarctrl.store;

import io.polarj.storage.protocol.ChunkId;
import java.util.Objects;

/**
 * The decision to move a replica. Only the decision and its outcome are stored. The steps are
 * derived from the reports, so after a restart a plan resumes from the group's actual state.
 *
 * @param id also the generation of the replica that it creates
 * @param source the voter to remove, or 0 if the plan only adds one
 * @param target the node that receives a replica, or 0 if the plan only removes one
 * @param cancelled whether it is being undone, which is possible until the target votes
 * @param outcome a description of how it ended
 */
public record StoredPlan(
    long id,
    ChunkId chunk,
    PlanKind kind,
    int source,
    int target,
    PlanState state,
    boolean cancelled,
    long createdMillis,
    long endedMillis,
    String outcome) {
  public StoredPlan {
    Objects.requireNonNull(chunk, "chunk");
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(state, "state");
    Objects.requireNonNull(outcome, "outcome");
    if (source == target) {
      throw new IllegalArgumentException("plan " + id + " moves from " + source + " to itself");
    }
  }

  public StoredPlan cancel(String reason) {
    return new StoredPlan(
        id, chunk, kind, source, target, state, true, createdMillis, endedMillis, reason);
  }

  /** Withdraws a cancellation that came too late. */
  public StoredPlan uncancel() {
    return new StoredPlan(
        id, chunk, kind, source, target, state, false, createdMillis, endedMillis, "");
  }

  /** The plan with an outcome that fits into the store. */
  public StoredPlan truncated() {
    return outcome.length() <= CtrlStore.MAX_OUTCOME_CHARS
        ? this
        : ended(state, endedMillis, outcome.substring(0, CtrlStore.MAX_OUTCOME_CHARS));
  }

  public StoredPlan ended(PlanState end, long nowMillis, String newOutcome) {
    return new StoredPlan(
        id, chunk, kind, source, target, end, cancelled, createdMillis, nowMillis, newOutcome);
  }
}
