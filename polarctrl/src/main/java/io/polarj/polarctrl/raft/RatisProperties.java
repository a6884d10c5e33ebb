package io.polarj.polarctrl.raft;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.LeaderElection;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Configures Ratis for a small state that changes rarely and must fail over quickly. */
final class RatisProperties {
  private static final int MAX_BATCH_BYTES = StoreStateMachine.MAX_ENTRY_BYTES + 4096;

  private RatisProperties() {}

  static RaftProperties of(Path directory, int snapshotInterval) {
    RaftProperties properties = new RaftProperties();
    RaftConfigKeys.Rpc.setType(properties, new RatisRpc.Type());
    RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));

    // A follower notices the leader's loss after one to two of these timeouts.
    Rpc.setTimeoutMin(properties, millis(600));
    Rpc.setTimeoutMax(properties, millis(900));
    // At a start, the pre-vote keeps an early candidate from disturbing a working leader.
    Rpc.setFirstElectionTimeoutMin(properties, millis(200));
    Rpc.setFirstElectionTimeoutMax(properties, millis(600));
    Rpc.setSleepTime(properties, millis(100));
    // A leader that has lost its majority may be the only electable member when that returns.
    LeaderElection.setLeaderStepDownWaitTime(properties, millis(1_500));
    RaftServerConfigKeys.setStagingTimeout(properties, millis(10_000));

    Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf(MAX_BATCH_BYTES));
    Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf("1MB"));
    Log.setWriteBufferSize(properties, SizeInBytes.valueOf(MAX_BATCH_BYTES + 8));
    // Only closed segments are purged, so one holds about the entries between two snapshots.
    SizeInBytes segmentSize = SizeInBytes.valueOf(snapshotInterval * 256L);
    Log.setSegmentSizeMax(properties, segmentSize);
    Log.setPreallocatedSize(properties, segmentSize);
    Log.setSegmentCacheNumMax(properties, 2);
    // Logging the commit index would double the syncs; a new leader establishes it anyway.
    Log.setLogMetadataEnabled(properties, false);

    // A member that is down does not hold the log back. It receives a snapshot when it returns.
    Log.setPurgeUptoSnapshotIndex(properties, true);
    Log.setPurgeGap(properties, 1);
    Snapshot.setAutoTriggerEnabled(properties, true);
    Snapshot.setAutoTriggerThreshold(properties, snapshotInterval);
    Snapshot.setTriggerWhenStopEnabled(properties, false);
    Snapshot.setRetentionFileNum(properties, 1);
    return properties;
  }

  private static TimeDuration millis(long millis) {
    return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
  }
}
