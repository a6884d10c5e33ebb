package io.polarj.engine.logservice;

import io.polarj.logstore.LogSettings;
import io.polarj.logstore.page.PageSettings;
import io.polarj.logstore.protocol.Member;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * The settings of a log's members and clients.
 *
 * @param zone the zone of this process, whose members it prefers; empty for no preference
 * @param loss the time without an answer after which a member is replaced
 */
public record LogServiceSettings(String zone, Duration loss) {
  public LogSettings log() {
    return LogSettings.DEFAULT;
  }

  /** A page server checkpoints several times per loss timeout, or it would count as stuck. */
  public PageSettings pages() {
    PageSettings defaults = PageSettings.DEFAULT;
    return new PageSettings(
        defaults.maxPendingBytes(),
        Math.min(defaults.checkpointNanos(), loss.toNanos() / 4),
        defaults.maxReads(),
        defaults.concurrentWrites(),
        defaults.pagesPerCopy(),
        defaults.scrubPagesPerTick(),
        defaults.scrubPassTicks(),
        defaults.readTimeoutNanos());
  }

  /** How long a client waits for a quorum. It covers the replacement of a lost member. */
  Duration quorumTimeout() {
    return loss.plusSeconds(30);
  }

  List<Member> nearestFirst(List<Member> members) {
    return members.stream()
        .sorted(Comparator.comparing(member -> !member.zone().equals(zone)))
        .toList();
  }
}
