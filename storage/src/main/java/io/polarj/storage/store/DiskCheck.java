package io.polarj.storage.store;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.progress.Progress;
import io.polarj.storage.block.BlockTable;
import io.polarj.storage.disk.Checksum;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.disk.Outcome;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.raft.log.LogEntry;
import io.polarj.storage.raft.log.Membership;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Verifies a disk that no ChunkServer has open, without writing to it. It recovers the superblock,
 * checkpoint, block table and WAL, then verifies every log entry's payload and every written
 * sector.
 *
 * <p>A mismatching sector that a retained log entry covers was in flight when the server stopped,
 * and is rewritten at startup. It counts as pending, not as corrupt. Confined to one event loop.
 */
public final class DiskCheck {
  private static final int MAX_FINDINGS = 100;
  private static final int CONCURRENT_READS = 32;
  private final BlockDevice device;
  private final BlockDevice wal;
  private final EventLoop loop;
  private final List<String> findings = new ArrayList<>();
  private Disk disk;
  private Outcome<Report> done;
  private Progress progress;
  private int nextBlock;
  private int readsInFlight;
  private long blocks;
  private long sectors;
  private long pending;
  private long corrupt;
  private long entries;

  /**
   * The result of a check.
   *
   * @param copies the chunks of which the disk has a voting replica
   * @param findings the first hundred problems; empty if the disk is healthy
   */
  public record Report(
      long clusterId,
      int node,
      int replicas,
      List<ChunkId> copies,
      long logEntries,
      long blocks,
      long freeBlocks,
      long sectors,
      long pendingSectors,
      long corruptSectors,
      List<String> findings) {
    public Report {
      findings = List.copyOf(findings);
    }

    public boolean healthy() {
      return findings.isEmpty();
    }
  }

  /**
   * Creates a check.
   *
   * @param wal the separate WAL device, or null if the WAL is on the disk
   */
  public DiskCheck(BlockDevice device, BlockDevice wal, EventLoop loop) {
    this.device = device;
    this.wal = wal;
    this.loop = loop;
  }

  /**
   * Yields an error instead of a report if the disk cannot be opened. Adds the used blocks to the
   * total of {@code bytesRead}, and reports each.
   */
  public void run(Progress bytesRead, Outcome<Report> outcome) {
    progress = bytesRead;
    done = outcome;
    new DiskOpener(device, wal, loop, new DiskOptions(0, 1 << 20))
        .openAny((opened, error) -> {
          if (error != null) {
            done.completed(null, error);
          } else {
            disk = opened;
            nextBlock = disk.table.nextUsed(0);
            long used =
                IntStream.iterate(nextBlock, at -> at >= 0, at -> disk.table.nextUsed(at + 1))
                    .count();
            progress.addTotal(used * DiskGeometry.BLOCK_BYTES);
            checkLogs(new ArrayList<>(disk.replicas()).iterator());
          }
        });
  }

  private void checkLogs(Iterator<DiskReplica> replicas) {
    if (!replicas.hasNext()) {
      checkBlocks();
      return;
    }
    DiskReplica replica = replicas.next();
    Iterator<Long> indices =
        replica.recovered().entries().stream().map(header -> header.index()).toList().iterator();
    checkEntry(replica, indices, replicas);
  }

  private void checkEntry(
      DiskReplica replica, Iterator<Long> indices, Iterator<DiskReplica> replicas) {
    if (!indices.hasNext()) {
      checkLogs(replicas);
      return;
    }
    long index = indices.next();
    entries++;
    replica
        .diskLog()
        .readHere(
            index,
            (LogEntry entry, IOException error) -> {
              if (error != null) {
                found("chunk %s: %s".formatted(replica.info().chunk(), error.getMessage()));
              } else if (!entry.intact()) {
                found(
                    "chunk %s: payload of log entry %d fails its checksum"
                        .formatted(replica.info().chunk(), index));
              }
              checkEntry(replica, indices, replicas);
            });
  }

  private void checkBlocks() {
    if (nextBlock < 0 && readsInFlight == 0) {
      finish();
    }
    while (nextBlock >= 0 && readsInFlight < CONCURRENT_READS) {
      int block = nextBlock;
      nextBlock = disk.table.nextUsed(block + 1);
      readsInFlight++;
      checkBlock(block);
    }
  }

  private void checkBlock(int block) {
    ByteBuffer buffer = disk.buffers.take(DiskGeometry.BLOCK_BYTES);
    device.read(
        disk.superblock.geometry().block(block),
        buffer,
        error -> {
          blocks++;
          if (error != null) {
            found("block " + block + ": " + error.getMessage());
          } else {
            checkSectors(block, buffer);
          }
          disk.buffers.release(buffer);
          progress.advance(DiskGeometry.BLOCK_BYTES);
          readsInFlight--;
          checkBlocks();
        });
  }

  private void checkSectors(int block, ByteBuffer buffer) {
    BlockTable table = disk.table;
    DiskReplica owner = disk.replicas.get(table.owner(block));
    for (int sector = 0; sector < DiskGeometry.SECTORS_PER_BLOCK; sector++) {
      if (!table.written(block, sector)) {
        continue;
      }
      sectors++;
      int at = sector * DiskGeometry.SECTOR_BYTES;
      if (Checksum.of(buffer, at, DiskGeometry.SECTOR_BYTES) == table.crc(block, sector)) {
        continue;
      }
      long offset = (long) table.logical(block) * DiskGeometry.BLOCK_BYTES + at;
      if (owner.diskLog().covers(offset, DiskGeometry.SECTOR_BYTES)) {
        pending++;
      } else {
        corrupt++;
        found(
            "chunk %s: the sector at %d (block %d) fails its checksum"
                .formatted(owner.info().chunk(), offset, block));
      }
    }
  }

  private void finish() {
    done.completed(
        new Report(
            disk.superblock.clusterId(),
            disk.superblock.nodeId(),
            disk.replicas.size(),
            copies(),
            entries,
            blocks,
            disk.freeBlocks(),
            sectors,
            pending,
            corrupt,
            findings),
        null);
  }

  /** Excludes replicas that are still being copied, which are learners or have no membership. */
  private List<ChunkId> copies() {
    return disk.replicas().stream()
        .filter(replica -> {
          Membership members = replica.recovered().hardState().members();
          return members.unknown()
              ? replica.info().generation() == 0
              : members.votes(disk.superblock.nodeId());
        })
        .map(replica -> replica.info().chunk())
        .toList();
  }

  private void found(String finding) {
    if (findings.size() < MAX_FINDINGS) {
      findings.add(finding);
    }
  }
}
