package io.polarj.verify.storage.cluster;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Advances the simulation while checking the invariants. */
interface VirtualTime {
  void pass(long nanos);

  /** Advances until the condition holds. A timeout fails the run. */
  void until(String what, BooleanSupplier condition);

  /** Advances until {@code action} has invoked its callback. */
  default void act(String what, Consumer<Runnable> action) {
    boolean[] done = new boolean[1];
    action.accept(() -> done[0] = true);
    until(what, () -> done[0]);
  }
}
