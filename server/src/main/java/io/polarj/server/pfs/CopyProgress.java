// How far a copy is, in one line on standard error that is written over and over.
package io.polarj.server.pfs;

import io.polarj.platform.disk.ByteSize;

final class CopyProgress {
  private final boolean shown;
  private long total;
  private long done;
  private String last = "";

  CopyProgress(boolean shown) {
    this.shown = shown;
  }

  void begin(long bytes) {
    total = bytes;
  }

  void copied(int bytes) {
    done += bytes;
    tell(total == 0 ? 100 : Math.min(100, done * 100 / total));
  }

  /** Everything is copied. */
  void end() {
    tell(100);
    if (shown) {
      System.err.println();
    }
  }

  private void tell(long percent) {
    String now = ByteSize.format(done) + " " + percent + " %";
    if (shown && !now.equals(last)) {
      System.err.print("\r" + now);
      last = now;
    }
  }
}
