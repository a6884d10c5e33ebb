package io.polarj.verify.storage.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that the history of one block is linearizable as an atomic register.
 *
 * <p>Values are unique, except for 0, which is the initial value and the result of a discard. A
 * write with an unknown outcome may take effect once at any time after its call, or never. If its
 * epoch was fenced, it can take effect only before everything called after the fence, and not at
 * all if it was itself called after the fence.
 *
 * <p>Because values are unique, a write and the reads of its value form a single step, and the
 * order constraints between steps are known in advance (Gibbons and Korach). Any eligible step can
 * therefore be taken without backtracking. Only zeros leave a choice, since a read of 0 can follow
 * any discard. {@link #explains} resolves nearly all of those greedily and searches the few that
 * remain.
 */
public final class RegisterChecker {
  private final long fencedNanos;
  private final long fencedBelow;
  private final Step[] steps;
  private final int[] byReturn;
  private String impossible;
  private int first;
  private int second;

  private enum Kind {
    /** A write and all reads of its value. */
    WRITE,
    /** One read of 0. */
    ZERO,
    DISCARD,
    /** A discard with an unknown outcome, from a fenced epoch. */
    PERHAPS_BEFORE_FENCE,
    /** A discard with an unknown outcome. */
    PERHAPS
  }

  /**
   * Operations that are linearized together.
   *
   * @param called the latest call time, before which the step cannot take effect
   * @param returned the earliest return time; nothing called later can precede the step
   */
  private record Step(Kind kind, long called, long returned, Operation shown) {
    boolean must() {
      return kind.ordinal() <= Kind.DISCARD.ordinal();
    }
  }

  /**
   * A search state.
   *
   * @param zero whether the block reads as 0
   * @param fenced whether an operation called after the fence may already have been linearized
   */
  private record State(BitSet done, boolean zero, boolean fenced) {}

  public RegisterChecker(List<Operation> history, long fencedNanos, long fencedBelow) {
    this.fencedNanos = fencedNanos;
    this.fencedBelow = fencedBelow;
    List<Step> all = new ArrayList<>();
    TreeMap<Long, Step> writes = new TreeMap<>();
    for (Operation op : history) {
      boolean never = !op.known() && fenced(op) && op.invokedNanos > fencedNanos;
      if (op.write && !never && op.value != 0) {
        writes.put(op.value, new Step(Kind.WRITE, op.invokedNanos, end(op), op));
      } else if (op.write && !never) {
        all.add(new Step(kindOfDiscard(op), op.invokedNanos, end(op), op));
      } else if (!op.write && op.known() && op.value == 0) {
        all.add(new Step(Kind.ZERO, op.invokedNanos, op.returnedNanos, op));
      }
    }
    Set<Long> read = new HashSet<>();
    for (Operation op : history) {
      if (!op.write && op.known() && op.value != 0) {
        read.add(op.value);
        Step write = writes.get(op.value);
        if (write == null || op.returnedNanos < write.shown.invokedNanos) {
          impossible = op + " of a value that was not written by then";
          continue;
        }
        writes.put(
            op.value,
            new Step(
                Kind.WRITE,
                Math.max(write.called, op.invokedNanos),
                Math.min(write.returned, op.returnedNanos),
                write.shown));
      }
    }
    // A write with an unknown outcome that was never read need not have happened.
    writes.values().stream()
        .filter(write -> write.shown.known() || read.contains(write.shown.value))
        .forEach(all::add);
    all.sort(Comparator.comparingLong(Step::called));
    steps = all.toArray(Step[]::new);
    Integer[] order = new Integer[steps.length];
    Arrays.setAll(order, i -> i);
    Arrays.sort(order, Comparator.comparingLong(i -> steps[i].returned));
    byReturn = Arrays.stream(order).filter(i -> steps[i].must()).mapToInt(i -> i).toArray();
  }

  private boolean fenced(Operation op) {
    return op.epoch < fencedBelow && fencedNanos != Operation.NEVER;
  }

  private long end(Operation op) {
    return op.known() || !fenced(op) ? op.returnedNanos : fencedNanos;
  }

  private Kind kindOfDiscard(Operation op) {
    if (op.known()) {
      return Kind.DISCARD;
    }
    return fenced(op) ? Kind.PERHAPS_BEFORE_FENCE : Kind.PERHAPS;
  }

  /** Returns null if the history is linearizable, otherwise a description of the violation. */
  public String verdict() {
    if (impossible != null) {
      return "not linearizable; " + impossible;
    }
    boolean free = Arrays.stream(steps).noneMatch(s -> s.kind == Kind.PERHAPS_BEFORE_FENCE);
    Set<State> seen = new HashSet<>();
    ArrayDeque<State> open = new ArrayDeque<>();
    open.push(new State(new BitSet(), true, free));
    BitSet furthest = new BitSet();
    while (!open.isEmpty()) {
      State state = open.pop();
      if (seen.add(state)) {
        BitSet done = (BitSet) state.done.clone();
        if (explains(state, done, open)) {
          return null;
        }
        furthest = done.cardinality() > furthest.cardinality() ? done : furthest;
      }
    }
    return "not linearizable; explained "
        + furthest.cardinality()
        + ", stuck at "
        + stuck(furthest);
  }

  /**
   * Linearizes steps greedily. Taking an eligible step is always safe, except that it may use up
   * the zero state or a discard. The order is therefore:
   *
   * <ul>
   *   <li>While the block is zero, take all eligible reads of 0.
   *   <li>Then take all eligible writes. A later read of 0 needs a discard anyway, and that is best
   *       placed after the writes.
   *   <li>Take a discard last, starting with the earliest deadline.
   * </ul>
   *
   * <p>The only real choice is when the unknown discards of a fenced epoch expire. The alternatives
   * are pushed onto {@code open}.
   */
  private boolean explains(State from, BitSet done, ArrayDeque<State> open) {
    boolean zero = from.zero;
    boolean fenced = from.fenced;
    while (remains(done)) {
      int next = zero ? next(Kind.ZERO, done, fenced) : -1;
      if (next < 0) {
        int write = next(Kind.WRITE, done, fenced);
        if (!fenced && (zero || write < 0)) {
          open.push(new State((BitSet) done.clone(), zero, true));
        }
        next = write >= 0 ? write : nextDiscard(done, zero, fenced, open);
        zero = write < 0;
      }
      if (next < 0) {
        return false;
      }
      done.set(next);
    }
    return true;
  }

  private int nextDiscard(BitSet done, boolean zero, boolean fenced, ArrayDeque<State> open) {
    int sure = next(Kind.DISCARD, done, fenced);
    if (zero) {
      return sure;
    }
    int lapsing = fenced ? -1 : next(Kind.PERHAPS_BEFORE_FENCE, done, false);
    int other = sure >= 0 || lapsing >= 0 ? sure : next(Kind.PERHAPS, done, fenced);
    if (lapsing >= 0 && other >= 0) {
      BitSet with = (BitSet) done.clone();
      with.set(lapsing);
      open.push(new State(with, true, false));
    }
    return other >= 0 ? other : lapsing;
  }

  /**
   * Finds the two remaining steps that returned first. Returns false if no required step remains.
   */
  private boolean remains(BitSet done) {
    first = -1;
    second = -1;
    for (int step : byReturn) {
      if (!done.get(step)) {
        if (first >= 0) {
          second = step;
          return true;
        }
        first = step;
      }
    }
    return first >= 0;
  }

  /** Returns the eligible step of this kind that returned first, or -1. */
  private int next(Kind kind, BitSet done, boolean fenced) {
    long limit =
        second < 0
            ? Operation.NEVER
            : steps[second].returned; // only the first step may be called later
    int best = -1;
    for (int i = done.nextClearBit(0); i < steps.length; i = done.nextClearBit(i + 1)) {
      Step step = steps[i];
      if (step.called > limit || (!fenced && step.called > fencedNanos)) {
        break;
      }
      if (step.kind == kind
          && (i == first || step.called <= steps[first].returned)
          && (best < 0 || step.returned < steps[best].returned)) {
        best = i;
      }
    }
    return best;
  }

  private String stuck(BitSet furthest) {
    StringBuilder text = new StringBuilder();
    for (int i = 0, shown = 0; i < steps.length && shown < 6; i++) {
      if (!furthest.get(i) && steps[i].must()) {
        text.append(text.isEmpty() ? "" : "; ").append(steps[i].shown);
        text.append(" (read until ").append(steps[i].called / 1000).append(" us)");
        shown++;
      }
    }
    return text.toString();
  }
}
