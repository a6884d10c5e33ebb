package io.polarj.server.standby;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.backup.cold.DatabaseCopy;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.lsm.cold.ColdUse;
import io.polarj.engine.replay.LogSummary;
import io.polarj.replication.standby.StandbyNode;
import java.io.IOException;
import java.time.Duration;

/**
 * What a cluster's writer tells {@code polarj cold prune}.
 *
 * @param use null on a standby
 */
public record ColdReport(ColdUse use, DatabaseCopy database) {
  /** Replicas and standbys without old snapshots report the new position within this time. */
  private static final Duration READER_WAIT = Duration.ofSeconds(5);

  private static final Duration POLL_PERIOD = Duration.ofMillis(20);

  public static ColdReport ofPrimary(PrimaryEngine engine) throws InterruptedException {
    ColdUse use = engine.diagnostics().coldUse();
    long lsn = use.position().lsn();
    long deadline = System.nanoTime() + READER_WAIT.toNanos();
    while (engine.diagnostics().remoteHorizon() < lsn && System.nanoTime() - deadline < 0) {
      Thread.sleep(POLL_PERIOD);
    }
    return new ColdReport(
        use,
        new DatabaseCopy(
            "an open snapshot on a replica or a standby",
            engine.redo().timelines(),
            Math.min(lsn, engine.diagnostics().remoteHorizon())));
  }

  /** The source accounts for a standby's open snapshots. */
  public static ColdReport ofStandby(StandbyNode node) throws IOException {
    LogSummary log =
        node.redo()
            .orElseThrow(() -> new IOException("this standby's base copy is not complete"))
            .received();
    return new ColdReport(
        null, new DatabaseCopy("this standby, which lags", log.timelines(), log.endLsn()));
  }

  public static ColdReport fromBytes(byte[] bytes) throws IOException {
    return new ObjectMapper().readValue(bytes, ColdReport.class);
  }

  public byte[] toBytes() throws IOException {
    return new ObjectMapper().writeValueAsBytes(this);
  }
}
