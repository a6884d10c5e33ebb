package io.polarj.verify.storage.cluster;

import io.polarj.platform.sim.SimLoop;
import io.polarj.polarctrl.client.CtrlException;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.client.WriterLease;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.verify.storage.history.Violation;

/** A writer that renews its lease. It must keep the volume until a forced takeover. */
final class WriterLeaseChecker {
  private static final String INVARIANT = "a writer keeps its volume while PolarCtrl is away";

  private final SimLoop loop;
  private final PolarCtrlClient client;
  private final long volume;
  private final VirtualTime time;
  private WriterLease lease;
  private boolean deposed;

  WriterLeaseChecker(SimLoop loop, PolarCtrlClient client, long volume, VirtualTime time) {
    this.loop = loop;
    this.client = client;
    this.volume = volume;
    this.time = time;
  }

  /** Takes the volume over and returns the new epoch. */
  @SuppressWarnings("FutureReturnValueIgnored") // A failure shows as missing progress.
  long take() {
    WriterLease.acquire(loop, client, volume, "keeper", true, () -> deposed = true)
        .thenAccept(granted -> lease = granted);
    time.until("the long-lived writer acquires the volume", () -> lease != null);
    return lease.epoch();
  }

  /** Checks that a request without takeover is refused while the writer is alive. */
  @SuppressWarnings("FutureReturnValueIgnored") // A failure shows as missing progress.
  void refuseRival() {
    boolean[] refused = new boolean[1];
    time.act(
        "a rival requests the volume",
        next ->
            client
                .acquireWriter(volume, "rival", false)
                .whenComplete((reply, error) -> {
                  refused[0] =
                      error instanceof CtrlException refusal
                          && refusal.status() == CtrlStatus.WRITER_BUSY;
                  next.run();
                }));
    if (!refused[0]) {
      throw new Violation(INVARIANT, "a rival acquired it");
    }
  }

  /** Checks that the writer kept the volume until now and is notified of a takeover. */
  @SuppressWarnings("FutureReturnValueIgnored") // A failure shows as missing progress.
  void checkTakeover() {
    if (deposed) {
      throw new Violation(INVARIANT, "it is deposed");
    }
    time.act(
        "a rival takes the volume over",
        next -> client.acquireWriter(volume, "rival", true).thenRun(next));
    time.until("the writer learns that it is deposed", () -> deposed);
  }
}
