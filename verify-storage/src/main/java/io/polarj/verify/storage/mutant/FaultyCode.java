package io.polarj.verify.storage.mutant;

import io.polarj.platform.clock.Clock;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.sim.mutation.Changes;
import io.polarj.storage.block.BlockTable;
import io.polarj.storage.block.ChunkBlocks;
import io.polarj.storage.block.DirtySectors;
import io.polarj.storage.chunkserver.ChunkServer;
import io.polarj.storage.disk.Checksum;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.raft.RequestId;
import io.polarj.storage.raft.log.ClientTable;
import io.polarj.storage.raft.log.EntryHeader;
import io.polarj.storage.raft.log.HardState;
import io.polarj.storage.raft.log.Journal;
import io.polarj.storage.raft.log.LogEntry;
import io.polarj.storage.raft.log.Membership;
import io.polarj.storage.raft.log.RecoveredLog;
import io.polarj.storage.raft.log.Slot;
import io.polarj.storage.raft.replica.RaftListener;
import io.polarj.storage.raft.replica.ReplicaStatus;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.NullMarked;

/** The replacements that each {@link InjectedBug} calls from the mutated classes. */
@NullMarked
public final class FaultyCode {
  private static final Method PUT_CHECKSUM = Changes.method(BlockTable.class, "put");
  private static final Method PUT_SECTOR = Changes.method(DirtySectors.class, "put");

  private static final Map<RaftListener, ReplicaStatus.Role> CLAIMS =
      Collections.synchronizedMap(new WeakHashMap<>());

  private FaultyCode() {}

  public static void claimLeadership(RaftListener replica, ReplicaStatus status, EventLoop loop) {
    replica.roleChanged(status);
    CLAIMS.put(replica, ReplicaStatus.Role.LEADER);
    loop.execute(() -> CLAIMS.remove(replica));
  }

  public static ReplicaStatus.Role claimedRole(RaftListener replica) {
    return CLAIMS.getOrDefault(replica, ReplicaStatus.Role.CANDIDATE);
  }

  public static ClientTable.Seen neverSeen(ClientTable clients, RequestId id) {
    return ClientTable.Seen.NEW;
  }

  public static long atMostFour(long min, long value) {
    return Math.clamp(value, min, 4);
  }

  public static boolean committedOrUnlogged(Slot slot) {
    return slot.committed || !slot.durable;
  }

  public static EntryHeader noopIfUnlogged(Slot slot) {
    return slot.durable ? slot.header : LogEntry.noop(1, 1, 1).header();
  }

  public static void saveWithoutWaiting(Journal journal, HardState state, Runnable durable) {
    durable.run();
    journal.save(state, durable);
  }

  public static Slot appendWithoutWaiting(Journal journal, LogEntry entry, Runnable durable) {
    Slot slot = journal.append(entry, durable);
    durable.run();
    return slot;
  }

  public static HardState withoutVote(RecoveredLog log) {
    return log.hardState().withTerm(log.hardState().term(), 0);
  }

  public static HardState withoutTerm(RecoveredLog log) {
    return log.hardState().withTerm(log.hardState().barrierTerm(), 0);
  }

  public static boolean learnsOrVotes(Membership members, int node) {
    return members.learns(node) || members.votes(node);
  }

  public static long[] sentNow(ArrayDeque<long[]> rounds, Clock clock) {
    return new long[] {rounds.removeFirst()[0], clock.nanoTime()};
  }

  public static void skipSync(Object store, IoCallback done) {
    done.completed(null);
  }

  public static void skipFlush(Object checkpointer, Runnable next) {
    next.run();
  }

  public static void putWithChecksum(
      DirtySectors dirty, int block, int sector, byte[] bytes, int at, ChunkBlocks.Shared disk)
      throws ReflectiveOperationException {
    int crc = Checksum.of(bytes, at, DiskGeometry.SECTOR_BYTES);
    if (crc != disk.table().crc(block, sector)) {
      PUT_CHECKSUM.invoke(disk.table(), block, sector, crc);
    }
    PUT_SECTOR.invoke(dirty, block, sector, bytes, at);
  }

  public static long lastIndex(Object applies, Journal journal) {
    return journal.last();
  }

  public static DiskState neverSlow(ChunkServer server) {
    return server.diskState() == DiskState.SLOW ? DiskState.HEALTHY : server.diskState();
  }
}
