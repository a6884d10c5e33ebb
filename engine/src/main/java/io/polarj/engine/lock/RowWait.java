package io.polarj.engine.lock;

import io.polarj.engine.api.LockReport;
import java.util.List;
import java.util.function.Function;

/** A queued row lock request. It follows its record when a split or merge moves the record. */
final class RowWait extends Wait {
  final RowLockHolder holder;
  final RowLockMode mode;
  private final byte[] key;

  /** Changed under the monitors of the old and the new page. */
  volatile PageLocks page;

  /** Guarded by the monitor of {@link #page}. */
  int slot;

  RowWait(RowLockHolder holder, RowLockMode mode, PageLocks page, LockTarget target) {
    super(holder.owner);
    this.holder = holder;
    this.mode = mode;
    this.key = target.key();
    this.slot = target.slot();
    this.page = page;
  }

  private <T> T withPage(Function<PageLocks, T> action) {
    while (true) {
      PageLocks current = page;
      synchronized (current) {
        if (current.equals(page)) {
          return action.apply(current);
        }
      }
    }
  }

  @Override
  List<LockOwner> blockers() {
    return withPage(current -> List.copyOf(current.blockers(this).keySet()));
  }

  @Override
  boolean withdraw() {
    return withPage(current -> current.withdraw(this));
  }

  @Override
  LockReport.Lock describe() {
    return target().describe(mode);
  }

  @Override
  LockReport.Lock describeBlocking(LockOwner blocker) {
    int bits = withPage(current -> current.blockers(this).getOrDefault(blocker, 0));
    return RowLockMode.of(bits).stream()
        .filter(held -> (held.bits & mode.conflicts()) != 0)
        .findFirst()
        .map(target()::describe)
        .orElse(null);
  }

  private LockTarget target() {
    return withPage(current -> new LockTarget(current.index, current.pageId, slot, key, 0));
  }

  /** Rows modified plus lock structures, as in InnoDB. */
  @Override
  long weight() {
    return super.weight() + holder.lockedPages();
  }
}
