package io.polarj.engine.trx;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps deferred changes of secondary index entries invisible to locking. A transaction that locks
 * entries of a table, or reads uncommitted ones, is an <i>observer</i> of that table until it ends.
 * Entry changes can be queued only while a table has no observer, and a new observer first applies
 * what is queued. A queued change therefore never meets a lock. Thread-safe.
 */
public final class EntryGates {
  /** Entry changes that any thread can apply. */
  public interface Queue {
    void apply();
  }

  private record Gate(int observers, List<Queue> queues) {
    static final Gate UNUSED = new Gate(0, List.of());
  }

  private final ConcurrentHashMap<Long, Gate> gates = new ConcurrentHashMap<>();

  private void update(long tableId, int observers, Queue added, Queue removed) {
    gates.compute(
        tableId,
        (_, known) -> {
          Gate gate = known == null ? Gate.UNUSED : known;
          List<Queue> queues = gate.queues;
          if (added != null || removed != null) {
            queues = new ArrayList<>(queues);
            queues.remove(removed);
            if (added != null) {
              queues.add(added);
            }
          }
          int count = gate.observers + observers;
          return count == 0 && queues.isEmpty() ? null : new Gate(count, queues);
        });
  }

  void addObserver(long tableId) {
    update(tableId, 1, null, null);
  }

  void removeObserver(long tableId) {
    update(tableId, -1, null, null);
  }

  /** An observer calls this before it reads. */
  void applyQueues(long tableId) {
    gates.getOrDefault(tableId, Gate.UNUSED).queues.forEach(Queue::apply);
  }

  public int observers(long tableId) {
    return gates.getOrDefault(tableId, Gate.UNUSED).observers;
  }

  /**
   * A registered queue may accept a change if it finds no observer, provided that the test and the
   * addition are atomic with respect to {@link Queue#apply}.
   */
  public void register(long tableId, Queue queue) {
    update(tableId, 0, queue, null);
  }

  public void unregister(long tableId, Queue queue) {
    update(tableId, 0, null, queue);
  }
}
