package io.polarj.engine.mtr;

import java.util.function.Function;
import java.util.function.Supplier;

/** Begins mini-transactions. Thread-safe. */
public interface MtrSource {
  /**
   * Begins a mini-transaction that may change pages. This may wait for a checkpoint, so call it
   * before taking latches. A replica throws {@code EngineException.ReadOnly}.
   */
  Mtr begin();

  /**
   * Work that spans many mini-transactions calls this between them, with no page latched. Waits
   * while the remaining redo space is reserved for recovering from an out-of-space state, and
   * throws {@code NoSpace} after a timeout.
   */
  void awaitSpaceToContinue();

  /** Runs a step that logs about this many bytes, after {@link #awaitSpaceToContinue}. */
  default <T> T largeStep(long redoBytes, Supplier<T> step) {
    awaitSpaceToContinue();
    return step.get();
  }

  /** Begins a read-only mini-transaction. */
  default Mtr read() {
    return begin();
  }

  /** Runs a read that holds one page while it fixes another. A replica may have to repeat it. */
  default <T> T read(Function<Mtr, T> work) {
    while (true) {
      Mtr mtr = read();
      try {
        return work.apply(mtr);
      } catch (OutdatedPageException _) {
        Thread.onSpinWait();
      } finally {
        mtr.commit();
      }
    }
  }
}
