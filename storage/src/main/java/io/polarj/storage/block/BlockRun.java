package io.polarj.storage.block;

/** A range of consecutive disk blocks. */
public record BlockRun(int first, int count) {
  /** The block after the last one. */
  public int end() {
    return first + count;
  }
}
