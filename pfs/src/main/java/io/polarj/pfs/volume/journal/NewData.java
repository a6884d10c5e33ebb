package io.polarj.pfs.volume.journal;

import io.polarj.pfs.device.IoWait;
import java.util.concurrent.Semaphore;

/**
 * File data whose in-place write is in flight while the journal already refers to it. Every batch
 * carries it until it is in place or its transaction is undone (INV-JOURNAL-3).
 */
public final class NewData {
  private final DataImage image;
  private final IoWait write;
  private final Semaphore budget;
  private volatile boolean over;

  NewData(DataImage image, IoWait write, Semaphore budget) {
    this.image = image;
    this.write = write;
    this.budget = budget;
  }

  /** The file offset of its first byte. */
  public long from() {
    return image.fileOffset();
  }

  /** The file offset after its last byte. */
  public long to() {
    return image.fileOffset() + image.bytes().length;
  }

  DataImage image() {
    return image;
  }

  boolean inFlight() {
    return !over && !write.succeeded();
  }

  /** Records that no batch needs the data any more. Call it once. */
  public void over() {
    over = true;
    budget.release(image.encodedBytes());
  }
}
