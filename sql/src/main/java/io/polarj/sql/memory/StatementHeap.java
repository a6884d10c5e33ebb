package io.polarj.sql.memory;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the running statement of one session has allocated, as the {@link HeapGuard} sees it. The
 * session's thread begins and ends the statement, and every thread that works for it calls {@link
 * #check}. A light statement reads its thread's allocation counter, and touches no shared state.
 */
@NullMarked
public final class StatementHeap {
  /** A thread reports to its statement each time it has allocated this much. */
  private static final long STEP_BYTES = 256 << 10;

  /** The session that runs the statements. */
  public interface Owner {
    long connectionId();

    /** False if a cancellation would stop more than the statement, such as replication. */
    boolean mayBeCancelled();

    /** Like KILL QUERY, from any thread. */
    void interrupt();

    /** Throws if the statement was interrupted or has reached its deadline. */
    void checkKilled();
  }

  /** Why the guard has interrupted a statement. The text continues the client's error. */
  public enum Verdict {
    CANCELLED("and this statement was cancelled as a likely cause. Split it, send smaller values"),
    REFUSED("so it admits no statement that needs much memory. Retry later");

    private final String text;

    Verdict(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
  }

  private final HeapGuard guard;
  private final ConnectionMemory counted;
  private final Owner owner;
  private final AtomicLong allocatedBytes = new AtomicLong();
  private final AtomicLong lowestHeapBytes = new AtomicLong();

  // The guard's lock protects the changes of these.
  private volatile boolean heavy;
  private volatile @Nullable Verdict verdict;
  private long countedAtAdmission;

  public StatementHeap(HeapGuard guard, ConnectionMemory counted, Owner owner) {
    this.guard = guard;
    this.counted = counted;
    this.owner = owner;
  }

  public void begin() {
    guard.skipAllocations();
    allocatedBytes.setPlain(0);
    if (guard.isHeavy(counted.usedBytes())) {
      guard.refresh();
    }
  }

  /** Waits while the guard relieves the heap, and throws if that interrupts this statement. */
  public void check() {
    long step = guard.takeAllocations(STEP_BYTES);
    if (step > 0 && guard.isHeavy(allocatedBytes.addAndGet(step))) {
      if (!heavy && owner.mayBeCancelled()) {
        guard.admit(this);
      }
      lowestHeapBytes.accumulateAndGet(guard.sample(), Math::min);
    }
    if (heavy) {
      guard.awaitRelief(owner);
      owner.checkKilled();
    }
  }

  /** Null unless the guard has interrupted the running statement. */
  public @Nullable Verdict verdict() {
    return verdict;
  }

  public void end() {
    if (heavy) {
      guard.remove(this);
    }
  }

  Owner owner() {
    return owner;
  }

  void becomeHeavy(long heapBytes) {
    lowestHeapBytes.set(heapBytes);
    countedAtAdmission = counted.usedBytes();
    heavy = true;
  }

  void becomeLight() {
    heavy = false;
    verdict = null;
  }

  void interrupt(Verdict reason) {
    verdict = reason;
    owner.interrupt();
  }

  /** It holds no more than it has allocated, nor than the heap has grown while it ran. */
  Suspect<StatementHeap> asSuspect(long liveBytes) {
    long held = Math.min(allocatedBytes.get(), liveBytes - lowestHeapBytes.get());
    long known = Math.max(0, counted.usedBytes() - countedAtAdmission);
    return new Suspect<>(this, Math.max(0, held - known));
  }
}
