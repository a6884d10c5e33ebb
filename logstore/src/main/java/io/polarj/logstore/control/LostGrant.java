package io.polarj.logstore.control;

import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Layout;
import io.polarj.logstore.protocol.LogMessage.Fetched;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.protocol.View;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Rebuilds the grant from the log nodes' views, after the control plane has lost its store. It must
 * not miss a later set of members that has committed anything.
 *
 * <p>Four nodes of the newest view include one that a later set has kept. Three are all that a zone
 * and one more host leave. Only the other three could have continued without them, and the control
 * plane changes no grant for half of the hosts.
 */
@NullMarked
public final class LostGrant {
  /** The lost store may have granted epochs that no node has seen. */
  private static final long SKIPPED_EPOCHS = 10_000;

  private LostGrant() {}

  /**
   * Returns nothing if too few nodes have answered.
   *
   * @param answers by node ID
   * @param allHeard whether every running node has had the time to answer
   */
  public static Optional<Grant> rebuild(Map<Long, Fetched> answers, boolean allHeard) {
    int needed = allHeard ? Layout.READ_QUORUM : Layout.WRITE_QUORUM;
    Predicate<Member> answered = node -> answers.containsKey(node.id());
    long epoch =
        SKIPPED_EPOCHS
            + answers.values().stream()
                .mapToLong(answer -> answer.status().promisedEpoch())
                .max()
                .orElse(0);
    return answers.values().stream()
        .flatMap(answer -> answer.view().stream())
        .map(View::grant)
        .max(Comparator.comparingLong(Grant::epoch))
        .filter(newest -> newest.layout().logNodes().stream().filter(answered).count() >= needed)
        .map(newest ->
            new Grant(
                epoch,
                epoch,
                newest.firstLsn(),
                newest.layout(),
                isEstablished(newest, answers) ? List.of() : newest.formerNodes()));
  }

  /**
   * A view from release 0.5 keeps former nodes that the grant has dropped, and may be long gone.
   */
  private static boolean isEstablished(Grant grant, Map<Long, Fetched> answers) {
    return grant.layout().logNodes().stream()
            .map(node -> answers.get(node.id()))
            .filter(answer -> answer != null && answer.status().logEpoch() == grant.epoch())
            .count()
        >= Layout.WRITE_QUORUM;
  }
}
