package io.polarj.server.config;

import static io.polarj.server.config.ValueType.duration;
import static io.polarj.server.config.ValueType.integer;
import static io.polarj.server.config.ValueType.oneOf;
import static io.polarj.server.config.ValueType.size;
import static io.polarj.server.config.ValueType.text;
import static java.time.temporal.ChronoUnit.HOURS;
import static java.time.temporal.ChronoUnit.MILLIS;
import static java.time.temporal.ChronoUnit.SECONDS;

import io.polarj.platform.disk.DeviceMode;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.protocol.StorageLimits;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** The settings of the database's volume and of the disks that store it. */
@NullMarked
public final class VolumeKeys {
  static final Subject SUBJECT = new Subject("Volume and disks");

  public static final Setting<Long> VOLUME_SIZE =
      SUBJECT.declare(
          "volume.size",
          size("1M"),
          "16G",
          "Initial size of the database's volume: a multiple of chunk.size, and fewer than 1,048,576 chunks.");
  public static final Setting<Long> VOLUME_SIZE_MAX =
      SUBJECT.declare(
          "volume.size.max",
          size(),
          "128T",
          "Size up to which the volume grows by itself when it is three quarters full. 0 disables growth, and is the default if volume.size is set.");
  public static final Setting<Long> CHUNK_SIZE =
      SUBJECT.declare(
          "chunk.size",
          size("1M")
              .where(bytes -> bytes <= StorageLimits.MAX_CHUNK_BYTES, "at most 1T")
              .where(bytes -> bytes % (1 << 20) == 0, "a multiple of 1M"),
          "1G",
          "Size of a chunk, the unit of replication. Fixed when the cluster is created. The default is 10G if the given volume or disk sizes exceed 2T, and 100G above 20T; volume.size is then rounded up.");
  public static final Setting<StorageMode> STORAGE_MODE =
      SUBJECT.declare(
          "storage.mode",
          oneOf(StorageMode.class),
          "polarfs",
          "Whether redo and pages are files on PolarFS, or are kept by log nodes and page servers. Fixed when the cluster is created.");
  public static final Setting<Long> LOG_NODE_SIZE =
      SUBJECT.declare(
          "lognode.size",
          size("64M"),
          "512M",
          "Redo that each log node can hold, in log mode. Fixed when the log node is created.");
  public static final Setting<Duration> LOG_NODE_LOSS =
      SUBJECT.declare(
          "lognode.loss",
          duration(SECONDS, "1s", "1h"),
          "20",
          "Time without an answer before a log node or a page server is replaced, in log mode.");
  public static final Setting<Integer> STORAGE_COPIES =
      SUBJECT.declare(
          "storage.copies",
          integer(3, 7),
          "3",
          "Copies of every chunk. A write needs a majority. Fixed when the cluster is created.");
  public static final Setting<Integer> CHUNKSERVERS =
      SUBJECT.declare(
          "chunkservers",
          integer(3, 64),
          "3",
          "Number of ChunkServers, each with one disk; raised to storage.copies. Fixed when the cluster is created.");
  public static final Setting<String> CHUNKSERVER_DOMAIN =
      SUBJECT.declare(
          "chunkserver.domain",
          text("rack/host or a host").where(domain -> !domain.isBlank(), "not empty"),
          "host-{node}",
          "Failure domain of a ChunkServer. {node} stands for its number.");
  public static final Setting<Long> DISK_SIZE =
      SUBJECT.declare(
          "disk.size",
          size()
              .where(
                  bytes ->
                      bytes == 0 || (bytes >= 64 << 20 && bytes <= DiskGeometry.MAX_DEVICE_BYTES),
                  "0, or at least 64M and at most 128T"),
          "0",
          "Size of a new ChunkServer disk, which is a sparse file. 0 means the size of its file system, between 24G and 16T; other defaults then assume 24G. `polarj disk grow` enlarges existing disks.");
  public static final Setting<Long> DISK_WAL_SIZE =
      SUBJECT.declare(
          "disk.wal.size",
          size("8M"),
          "64M",
          "Write-ahead log of each disk, at most half of disk.size. Fixed when the disk is created. By default 1/128 of disk.size, between 64M and 2G.");
  public static final Setting<String> DISK_WAL_DIRECTORY =
      SUBJECT.declare(
          "disk.wal.directory",
          text("the path of a directory"),
          "",
          "Directory for separate write-ahead log files. If empty, each log is inside its disk file. Fixed when the disk is created.");
  public static final Setting<DeviceMode> DISK_ENGINE =
      SUBJECT.declare(
          "disk.engine",
          oneOf(DeviceMode.class),
          "auto",
          "Disk I/O engine. auto uses io_uring where it is available, and blocking file I/O elsewhere. file also turns off the primary's short-circuit reads.");
  public static final Setting<Duration> DISK_SLOW =
      SUBJECT.declare(
          "disk.slow",
          duration(MILLIS, "0", "2147483647"),
          "500",
          "A disk is reported as slow when half of its requests take longer. 0 disables the check.");
  public static final Setting<Duration> DISK_IDLE =
      SUBJECT.declare(
          "disk.idle",
          duration(SECONDS, "0", "1d"),
          "15",
          "Delay before free blocks of a sparse disk are released to the host. 0 disables the release.");
  public static final Setting<Duration> SCRUB_PERIOD =
      SUBJECT.declare(
          "scrub.period",
          duration(HOURS)
              .where(period -> period.isZero() || period.toMillis() >= 100, "0 or at least 100ms"),
          "24",
          "Time in which the background scrub verifies every block once. 0 disables it.");
  public static final Setting<Long> SCRUB_RATE =
      SUBJECT.declare(
          "scrub.rate",
          size().where(rate -> rate == 0 || rate >= 64 << 10, "0 or at least 64K"),
          "0",
          "Maximum bytes per second that the background scrub reads. 0 means enough for the disk's data in half of scrub.period, and at least 32M.");
  public static final Setting<Long> COPY_RATE =
      SUBJECT.declare(
          "copy.rate",
          size().where(rate -> rate == 0 || rate >= 1 << 20, "0 or at least 1M"),
          "64M",
          "Maximum bytes per second that a ChunkServer sends to rebuild replicas. 0 means no limit. By default 64M per TiB of disk.size, between 64M and 512M.");

  private VolumeKeys() {}
}
