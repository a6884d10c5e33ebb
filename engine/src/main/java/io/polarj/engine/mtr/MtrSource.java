package io.polarj.engine.mtr;

/** Begins mini-transactions. Any thread. */
@FunctionalInterface
public interface MtrSource {
  /**
   * One that may change pages. It may wait for the checkpoint, so ask before taking latches. A
   * replica throws {@code EngineException.ReadOnly}.
   */
  Mtr begin();

  /**
   * Work that spans many mini-transactions calls this between them, with no page latched. Waits
   * while the remaining redo is needed to end a shortage, and throws {@code NoSpace} after a while.
   */
  default void awaitSpaceToContinue() {}

  /** One that only reads. */
  default Mtr read() {
    return begin();
  }
}
