package io.polarj.storage.protocol.codec;

import static io.polarj.storage.protocol.codec.StorageFields.address;
import static io.polarj.storage.protocol.codec.StorageFields.chunk;
import static io.polarj.storage.protocol.codec.StorageFields.label;
import static io.polarj.storage.protocol.codec.StorageFields.limited;
import static io.polarj.storage.protocol.codec.StorageFields.newestSnapshot;
import static io.polarj.storage.protocol.codec.StorageFields.origin;
import static io.polarj.storage.protocol.codec.StorageFields.putAddress;
import static io.polarj.storage.protocol.codec.StorageFields.putChunk;
import static io.polarj.storage.protocol.codec.StorageFields.putLabel;
import static io.polarj.storage.protocol.codec.StorageFields.putOrigin;
import static io.polarj.storage.protocol.codec.StorageFields.putText;
import static io.polarj.storage.protocol.codec.StorageFields.require;
import static io.polarj.storage.protocol.codec.StorageFields.text;

import io.polarj.platform.net.Address;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.storage.protocol.ChunkReport;
import io.polarj.storage.protocol.ChunkRole;
import io.polarj.storage.protocol.DiskShares;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.IoCounters;
import io.polarj.storage.protocol.NodeHeartbeat;
import io.polarj.storage.protocol.SnapshotReport;
import io.polarj.storage.protocol.StorageLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Encodes {@link NodeHeartbeat}, its chunk reports and {@link DiskShares}, with fields in record
 * order.
 */
final class HeartbeatCodec {
  private static final int REPORT_MIN_BYTES =
      12 + 8 + 1 + 8 + 4 + 5 * 8 + 44 + 2 * 4 + 2 * 8 + 2 * 4 + 6 * 8 + 4;

  private HeartbeatCodec() {}

  static void put(MessageWriter out, NodeHeartbeat m) {
    out.putLong(m.clusterId()).putInt(m.node()).putLong(m.incarnation()).putLong(m.beat());
    putAddress(out, m.address());
    putText(out, m.failureDomain());
    out.putByte(m.disk().code());
    putText(out, m.diskMessage());
    out.putLong(m.totalBlocks()).putLong(m.freeBlocks()).putInt(m.chunkCount());
    out.putInt(m.maxChunks());
    out.putInt(m.reports().size());
    for (ChunkReport report : m.reports()) {
      putChunk(out, report.chunk());
      out.putLong(report.chunkBytes()).putByte(report.role().code()).putLong(report.term());
      out.putInt(report.leaderHint()).putLong(report.epoch()).putLong(report.lastIndex());
      out.putLong(report.commitIndex()).putLong(report.appliedIndex());
      out.putLong(report.allocatedBlocks());
      putHealth(out, report.health());
      putNumbers(out, report.voters());
      putNumbers(out, report.learners());
      out.putLong(report.configIndex()).putLong(report.generation());
      putLabel(out, report.volume());
      putCounters(out, report.io());
      putSnapshots(out, report.snapshots());
    }
    MetricsCodec.put(out, m.metrics());
  }

  static NodeHeartbeat heartbeat(MessageReader in) {
    long clusterId = in.getLong();
    int node = in.getInt();
    long incarnation = in.getLong();
    long beat = in.getLong();
    Address address = address(in);
    String failureDomain = text(in);
    DiskState disk = require(DiskState.ofCode(in.getByte()), "disk state");
    String diskMessage = text(in);
    long totalBlocks = in.getLong();
    long freeBlocks = in.getLong();
    int chunkCount = in.getInt();
    int maxChunks = in.getInt();
    int count = limited(in.getCount(REPORT_MIN_BYTES), StorageLimits.MAX_REPORTS, "reports");
    List<ChunkReport> reports = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      reports.add(
          new ChunkReport(
              chunk(in),
              in.getLong(),
              require(ChunkRole.ofCode(in.getByte()), "role"),
              in.getLong(),
              in.getInt(),
              in.getLong(),
              in.getLong(),
              in.getLong(),
              in.getLong(),
              in.getLong(),
              health(in),
              numbers(in, StorageLimits.MAX_MEMBERS),
              numbers(in, StorageLimits.MAX_MEMBERS),
              in.getLong(),
              in.getLong(),
              label(in),
              counters(in),
              snapshots(in)));
    }
    return new NodeHeartbeat(
        clusterId,
        node,
        incarnation,
        beat,
        address,
        failureDomain,
        disk,
        diskMessage,
        totalBlocks,
        freeBlocks,
        chunkCount,
        maxChunks,
        reports,
        MetricsCodec.metrics(in));
  }

  static void put(MessageWriter out, DiskShares m) {
    out.putInt(m.node()).putLong(m.freeBlocks()).putLong(m.headroomBlocks());
    out.putInt(m.allowances().size());
    m.allowances().forEach((volume, blocks) -> out.putLong(volume).putLong(blocks));
    out.putInt(m.heavyWriters().size());
    m.heavyWriters().forEach(out::putLong);
  }

  static DiskShares shares(MessageReader in) {
    return new DiskShares(
        in.getInt(),
        in.getLong(),
        in.getLong(),
        allowances(in),
        Stream.generate(in::getLong).limit(in.getCount(Long.BYTES)).toList());
  }

  private static Map<Long, Long> allowances(MessageReader in) {
    Map<Long, Long> allowances = new TreeMap<>();
    for (int left = in.getCount(2 * Long.BYTES); left > 0; left--) {
      allowances.put(in.getLong(), in.getLong());
    }
    return allowances;
  }

  private static void putCounters(MessageWriter out, IoCounters io) {
    out.putLong(io.reads()).putLong(io.readBytes()).putLong(io.readMicros());
    out.putLong(io.writes()).putLong(io.writtenBytes()).putLong(io.writeMicros());
  }

  private static IoCounters counters(MessageReader in) {
    return new IoCounters(
        in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
  }

  private static void putSnapshots(MessageWriter out, SnapshotReport snapshots) {
    out.putInt(snapshots.newest()).putInt(snapshots.oldest()).putInt(snapshots.restored());
    putNumbers(out, snapshots.live());
    putOrigin(out, snapshots.origin());
    putNumbers(out, snapshots.unnamed());
    SnapshotNameCodec.put(out, snapshots.names());
  }

  private static SnapshotReport snapshots(MessageReader in) {
    int newest = newestSnapshot(in);
    int oldest = in.getInt();
    return new SnapshotReport(
        newest,
        oldest,
        in.getInt(),
        numbers(in, StorageLimits.MAX_SNAPSHOTS),
        origin(in),
        numbers(in, StorageLimits.MAX_SNAPSHOTS),
        SnapshotNameCodec.names(in));
  }

  private static List<Integer> numbers(MessageReader in, int max) {
    int count = limited(in.getCount(Integer.BYTES), max, "numbers");
    List<Integer> numbers = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      numbers.add(in.getInt());
    }
    return numbers;
  }

  private static void putHealth(MessageWriter out, ChunkReport.Health health) {
    out.putLong(health.damaged()).putLong(health.repaired()).putInt(health.open());
    out.putLong(health.scrubbed()).putLong(health.passes()).putInt(health.divergent());
    out.putInt(health.outlier());
  }

  private static ChunkReport.Health health(MessageReader in) {
    return new ChunkReport.Health(
        in.getLong(),
        in.getLong(),
        in.getInt(),
        in.getLong(),
        in.getLong(),
        in.getInt(),
        in.getInt());
  }

  private static void putNumbers(MessageWriter out, List<Integer> numbers) {
    out.putInt(numbers.size());
    for (int number : numbers) {
      out.putInt(number);
    }
  }
}
