package io.polarj.polarctrl.raft;

import io.polarj.polarctrl.view.StoreView;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs one line when an instance's state has changed and stayed so for a while. It replaces Ratis'
 * warnings, which repeat with a stack trace for as long as a member is down.
 */
final class InstanceLog {
  private static final Logger LOG = LoggerFactory.getLogger(InstanceLog.class);

  /** Hides the states that every start passes through. */
  private static final int STABLE_REPORTS = 20;

  private record Seen(String text, int reports) {}

  private final String self;
  private final Map<String, Seen> seen = new HashMap<>();
  private final Map<String, String> logged = new HashMap<>();

  InstanceLog(String self) {
    this.self = self;
  }

  /** While the store is not {@code needed}, only this instance's failures are logged. */
  void report(StoreMembership membership, boolean needed) {
    for (StoreView.Instance instance : membership.describe()) {
      String host = instance.host();
      Seen now =
          seen.merge(
              host,
              new Seen(describe(instance), 1),
              (old, next) ->
                  old.text.equals(next.text)
                      ? new Seen(old.text, Math.min(old.reports + 1, STABLE_REPORTS))
                      : next);
      boolean ownFailure = host.equals(self) && instance.state() == StoreView.State.FAILED;
      if ((ownFailure || (needed && now.reports == STABLE_REPORTS))
          && !now.text.equals(logged.put(host, now.text))) {
        if (instance.replicating()) {
          LOG.info("built-in store: {}", now.text);
        } else {
          LOG.warn("built-in store: {}", now.text);
        }
      }
    }
  }

  static String describe(StoreView.Instance instance) {
    String state = instance.host() + " is " + instance.state();
    return instance.message().isEmpty() ? state : state + " (" + instance.message() + ")";
  }
}
