package io.polarj.logstore.writer;

import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.History;
import io.polarj.logstore.protocol.LogMessage.Promise;
import io.polarj.logstore.protocol.Member;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The first phase of recovery: collects the promises for one epoch and chooses the log. */
final class QuorumRead {
  /** A log of a later epoch wins over a longer one, whose tail a recovery has cut. */
  private static final Comparator<Promise> RECENCY =
      Comparator.comparingLong((Promise promise) -> promise.status().logEpoch())
          .thenComparingLong(promise -> promise.status().completeLsn());

  private final Grant grant;
  private final Map<Long, Promise> promises = new TreeMap<>();

  QuorumRead(Grant grant) {
    this.grant = grant;
  }

  void add(Promise promise) {
    if (promise.status().promisedEpoch() == grant.epoch()) {
      promises.put(promise.status().nodeId(), promise);
    }
  }

  boolean hasPromised(Member node) {
    return promises.containsKey(node.id());
  }

  /**
   * The history to continue, once a read quorum has promised. That quorum blocks every earlier
   * writer and includes a node of every write quorum, so its most recent log has all commits.
   */
  Optional<History> decide() {
    if (!grant.isReadQuorum(this::hasPromised)) {
      return Optional.empty();
    }
    Promise best = Collections.max(promises.values(), RECENCY);
    return Optional.of(
        best.view()
            .map(view -> view.history().fork(grant.epoch(), best.status().completeLsn()))
            .orElseGet(() -> History.of(grant.epoch(), grant.firstLsn())));
  }
}
