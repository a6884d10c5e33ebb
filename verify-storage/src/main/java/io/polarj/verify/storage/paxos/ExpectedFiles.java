package io.polarj.verify.storage.paxos;

import io.polarj.verify.storage.history.Violation;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The expected file contents. After an acknowledged operation they are exact. After an interrupted
 * one, either the old or the new state is allowed until the next owner has read the volume.
 */
final class ExpectedFiles {
  /** One operation of an owner. */
  static final class Change {
    private NavigableMap<String, long[]> before;
    private final NavigableMap<String, long[]> after;
    private boolean resolved;
    private boolean happened;

    private Change(NavigableMap<String, long[]> before, NavigableMap<String, long[]> after) {
      this.before = before;
      this.after = after;
    }
  }

  private NavigableMap<String, long[]> files = new TreeMap<>();
  private Change open;
  private Object owner;
  private int acknowledged;
  private int interruptedOperations;
  private long version;

  int acknowledged() {
    return acknowledged;
  }

  int interruptedOperations() {
    return interruptedOperations;
  }

  /**
   * Returns a counter that changes whenever an operation starts, is acknowledged or is resolved.
   */
  long version() {
    return version;
  }

  /**
   * Records the start of an operation with the given result. Only the latest known owner may have
   * it acknowledged.
   */
  Change begin(Object host, NavigableMap<String, long[]> after) {
    version++;
    Change change = new Change(files, after);
    if (host == owner) {
      open = change;
    } else {
      change.resolved = true;
    }
    return change;
  }

  /** Records an acknowledgment, which may arrive after another host has taken over. */
  void acknowledge(Change change) {
    version++;
    if (change.resolved) {
      if (!change.happened) {
        throw new Violation("F4 acknowledged changes are kept", "the next owner did not find it");
      }
      return;
    }
    if (change != open) {
      throw new Violation("F4", "a former owner's operation was acknowledged");
    }
    acknowledged++;
    files = change.after;
    open = null;
  }

  /** Checks the state that a new owner found when it mounted the volume. */
  void found(NavigableMap<String, long[]> state, Object host, String who) {
    version++;
    owner = host;
    boolean happened = check(state, who);
    if (open != null) {
      interruptedOperations++;
      open.resolved = true;
      open.happened = happened;
      open = null;
    }
    files = state;
  }

  /**
   * Checks the state that a reader saw while {@link #version} did not change. An interrupted
   * operation that the reader saw must never be undone.
   */
  void seen(NavigableMap<String, long[]> state, String who) {
    if (check(state, who) && open != null) {
      open.before = open.after;
    }
  }

  /** Checks the state and returns whether the pending operation, if any, took effect. */
  private boolean check(NavigableMap<String, long[]> state, String who) {
    NavigableMap<String, long[]> before = open == null ? files : open.before;
    NavigableMap<String, long[]> after = open == null ? files : open.after;
    boolean names = state.keySet().equals(before.keySet());
    boolean namesAfter = state.keySet().equals(after.keySet());
    if (!names && !namesAfter) {
      throw new Violation(
          "F1 nothing is lost", who + " found " + state.keySet() + ", not " + after.keySet());
    }
    boolean happened = namesAfter;
    for (var file : state.entrySet()) {
      long[] old = before.get(file.getKey());
      long[] now = after.get(file.getKey());
      check(who + " found in " + file.getKey(), file.getValue(), old, now);
      happened &= Arrays.equals(file.getValue(), now);
    }
    return happened;
  }

  private static void check(String what, long[] found, long[] old, long[] now) {
    boolean grown = now != null && found.length == now.length;
    boolean kept = old != null && found.length == old.length;
    boolean sound = grown || kept;
    for (int i = 0; sound && i < found.length; i++) {
      boolean isOld = old != null && i < old.length && found[i] == old[i];
      boolean isNew = now != null && i < now.length && found[i] == now[i];
      sound = isOld || isNew;
    }
    if (!sound) {
      throw new Violation(
          "F1 F4 nothing is lost",
          what
              + " "
              + Arrays.toString(found)
              + ", neither "
              + Arrays.toString(old)
              + " nor "
              + Arrays.toString(now));
    }
  }
}
