package io.polarj.engine.lock;

import io.polarj.engine.api.LockReport;
import io.polarj.engine.api.QueuePlace;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * The wait of a {@link QueuePlace}. A cycle through it aborts no transaction: the queued statement
 * is admitted instead, since the running statement that waits for it does no work meanwhile.
 */
@NullMarked
final class QueueWait extends Wait {
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final QueuePlace place;
  private final Map<Thread, Wait> waitsByThread;

  QueueWait(LockOwner owner, QueuePlace place, Map<Thread, Wait> waitsByThread) {
    super(owner);
    this.place = place;
    this.waitsByThread = waitsByThread;
  }

  /** A CALL runs many transactions, so a runner's owner is known only while it waits. */
  @Override
  List<LockOwner> blockers() {
    return granted()
        ? List.of()
        : place.runners().stream()
            .map(waitsByThread::get)
            .filter(Objects::nonNull)
            .map(wait -> wait.owner)
            .filter(blocker -> blocker != owner)
            .toList();
  }

  @Override
  boolean withdraw() {
    return place.leave();
  }

  @Override
  LockReport.Lock describe() {
    return place.describe();
  }

  @Override
  long poll() {
    if (place.poll()) {
      owner.interrupt();
    }
    return POLL_NANOS;
  }

  void admit() {
    place.admit();
  }
}
