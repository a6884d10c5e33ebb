package io.polarj.logstore.reader;

import io.polarj.logstore.protocol.Links;
import io.polarj.logstore.protocol.LogMessage.Hold;
import io.polarj.logstore.protocol.Member;
import java.util.List;

/**
 * Reports a holder's progress to the log nodes; see {@link Hold}. Confined to the holder's loop.
 */
public final class HoldReports {
  private static final int REPEAT_TICKS = 4;

  private final Links links;
  private Hold last;
  private long repeats;

  public HoldReports(Links links) {
    this.links = links;
  }

  /**
   * Call it on every tick, because the nodes do not store it. An unchanged report is sent less
   * often.
   */
  public void send(List<Member> nodes, long holderId, long epoch, long storedLsn, long appliedLsn) {
    Hold report = new Hold(0, holderId, epoch, storedLsn, appliedLsn);
    if (report.equals(last) && ++repeats % REPEAT_TICKS != 0) {
      return;
    }
    last = report;
    for (Member node : nodes) {
      links.send(node, new Hold(node.id(), holderId, epoch, storedLsn, appliedLsn));
    }
  }
}
