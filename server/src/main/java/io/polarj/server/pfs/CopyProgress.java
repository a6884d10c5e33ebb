// Shows the progress of a copy in a single, repeatedly overwritten line on standard error.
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
    report(total == 0 ? 100 : Math.min(100, done * 100 / total));
  }

  void end() {
    report(100);
    if (shown) {
      System.err.println();
    }
  }

  private void report(long percent) {
    String now = ByteSize.format(done) + " " + percent + " %";
    if (shown && !now.equals(last)) {
      System.err.print("\r" + now);
      last = now;
    }
  }
}
