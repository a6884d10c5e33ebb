package io.polarj.sql.session.move;

import io.polarj.sql.session.move.MoveState.Activity;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One session's side of a drain. The connection's thread publishes the {@link MoveState}, and the
 * draining thread the {@link DrainPhase}. Each writes its value before it reads the other's, so a
 * session that is found idle in a phase that parks it begins no command in that phase.
 */
@NullMarked
public final class SessionMove {
  private static final long KILL_CHECK_NANOS = 100_000_000L;

  private volatile MoveState state = MoveState.STARTING;
  private volatile DrainPhase phase = DrainPhase.SERVE;
  private volatile @Nullable Thread waiter;

  /** Whether the drain has ended a wait of this statement. The phase may have changed since. */
  private boolean waitEnded;

  /** Thread-safe. */
  public MoveState state() {
    return state;
  }

  /** Thread-safe. */
  public void enter(DrainPhase next) {
    phase = next;
    LockSupport.unpark(waiter);
  }

  public boolean draining() {
    return phase != DrainPhase.SERVE;
  }

  /** Whether the idle session must leave the node now. */
  public boolean dismissed() {
    return phase.dismisses(state.mobility());
  }

  public void idle(Mobility mobility) {
    state = new MoveState(mobility, Activity.IDLE, state.wantsUserLock() && !mobility.lossless());
  }

  /** Waits while the session is parked. Returns false if it was dismissed or killed instead. */
  public boolean beginCommand(BooleanSupplier killed) {
    while (true) {
      activity(Activity.RUNNING);
      DrainPhase seen = phase;
      boolean dismissed = seen.dismisses(state.mobility());
      if (!dismissed && !seen.parks(state.mobility())) {
        return true;
      }
      activity(Activity.IDLE);
      if (dismissed || !awaitEndOf(seen, killed)) {
        return false;
      }
    }
  }

  private boolean awaitEndOf(DrainPhase current, BooleanSupplier killed) {
    waiter = Thread.currentThread();
    while (phase == current && !killed.getAsBoolean()) {
      LockSupport.parkNanos(this, KILL_CHECK_NANOS);
    }
    waiter = null;
    return !killed.getAsBoolean();
  }

  /** {@code ifUndone} is the session's mobility without the effects of this statement. */
  public void beginStatement(Mobility ifUndone) {
    waitEnded = false;
    state = state.with(ifUndone, Activity.RUNNING);
  }

  /** Records that the running statement can no longer be undone and sent again. */
  public void pin() {
    if (state.mobility() != Mobility.PINNED) {
      state = state.with(Mobility.PINNED, state.activity());
    }
  }

  public void foundUserLockTaken() {
    state = new MoveState(state.mobility(), state.activity(), true);
  }

  public void waitsForLock(boolean waits) {
    waiter = waits ? Thread.currentThread() : null;
    activity(waits ? Activity.BLOCKED : Activity.RUNNING);
  }

  /** The periodic check of a wait for a lock. Returns whether to end it and undo the statement. */
  public boolean endsWait() {
    waitEnded |= phase.undoesWaits();
    return undoesStatement();
  }

  /**
   * Like {@link #endsWait}, for a statement that waits for its turn or builds an index. It leaves
   * as soon as its session could, or else the drain would last until all of that has run.
   */
  public boolean endsQueueing() {
    DrainPhase seen = phase;
    Mobility mobility = state.mobility();
    waitEnded |= mobility.lossless() && (seen.dismisses(mobility) || seen.parks(mobility));
    return undoesStatement();
  }

  /** Whether {@link #endsWait} is the reason for the statement's interruption. */
  public boolean undoesStatement() {
    return waitEnded && state.mobility().lossless();
  }

  private void activity(Activity activity) {
    state = state.with(state.mobility(), activity);
  }
}
