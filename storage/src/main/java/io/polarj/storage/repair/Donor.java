package io.polarj.storage.repair;

import io.polarj.storage.block.ChunkBlocks;
import io.polarj.storage.disk.Checksum;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.store.DiskReplica;
import java.util.Iterator;

/**
 * Supplies verified sectors of local replicas to other members. It does so if the local replica has
 * applied as much as the requester, or if the sectors match the requested checksums, in which case
 * it also searches its log. Sectors that are damaged here are omitted. Confined to one event loop.
 */
final class Donor {
  private static final int MAX_SERVED = 32;
  private static final int SECTOR_BYTES = DiskGeometry.SECTOR_BYTES;

  private final int self;
  private final RepairTransport transport;
  private int serving;

  Donor(int self, RepairTransport transport) {
    this.self = self;
    this.transport = transport;
  }

  void fetch(ReplicaHealth replica, RepairMessage.FetchSectors request) {
    Answer answer = new Answer(request, replica == null ? 0 : replica.raft.applied());
    boolean byChecksum = request.crcs().length > 0;
    boolean able =
        replica != null
            && (byChecksum || replica.raft.replayed())
            && replica.raft.applied() >= request.applied()
            && request.block() < replica.blocks().blockCount()
            && replica.blocks().shows(request.snapshot())
            && serving < MAX_SERVED;
    if (!able || request.sectors() == 0) {
      answer.send();
      return;
    }
    serving++;
    answer.read(replica);
  }

  void fetchEntry(ReplicaHealth replica, RepairMessage.FetchEntry request) {
    if (replica == null || serving >= MAX_SERVED) {
      return; // the requester retries
    }
    serving++;
    replica.stored.readEntry(
        request.index(),
        entry -> {
          serving--;
          boolean same =
              entry != null
                  && entry.header().segment() == request.segment()
                  && entry.header().crc() == request.crc();
          transport.send(
              request.from(),
              new RepairMessage.EntryFound(
                  request.chunk(),
                  self,
                  request.id(),
                  request.index(),
                  same ? entry.payload() : new byte[0]));
        });
  }

  /** Collects the sectors of one reply. */
  private final class Answer {
    private final RepairMessage.FetchSectors request;
    private final long applied;
    private final byte[] bytes;
    private int found;
    private int open;
    private DiskReplica stored;

    Answer(RepairMessage.FetchSectors request, long applied) {
      this.request = request;
      this.applied = applied;
      this.bytes = new byte[DiskGeometry.BLOCK_BYTES];
    }

    void read(ReplicaHealth replica) {
      ChunkBlocks blocks = replica.blocks();
      stored = replica.stored;
      open = Integer.bitCount(request.sectors());
      for (int sector = 0; sector < DiskGeometry.SECTORS_PER_BLOCK; sector++) {
        if ((request.sectors() >>> sector & 1) != 0) {
          int at = sector;
          long offset = offset(sector);
          if (request.snapshot() == 0) {
            blocks.read(offset, SECTOR_BYTES, (read, error) -> arrived(at, read));
          } else {
            blocks.read(
                request.snapshot(), offset, SECTOR_BYTES, (read, error) -> arrived(at, read));
          }
        }
      }
    }

    private long offset(int sector) {
      return (long) request.block() * DiskGeometry.BLOCK_BYTES + (long) sector * SECTOR_BYTES;
    }

    private void arrived(int sector, byte[] read) {
      if (request.crcs().length == 0) {
        take(sector, read);
        return;
      }
      int wanted = request.crcs()[Integer.bitCount(request.sectors() & (1 << sector) - 1)];
      if (read != null && Checksum.of(read, 0, SECTOR_BYTES) == wanted) {
        take(sector, read);
      } else {
        Iterator<Long> entries = stored.entriesOver(offset(sector), SECTOR_BYTES).iterator();
        search(sector, wanted, entries);
      }
    }

    /** Searches the log entries, newest first. */
    private void search(int sector, int wanted, Iterator<Long> entries) {
      if (!entries.hasNext()) {
        take(sector, null);
        return;
      }
      stored.readEntry(
          entries.next(),
          entry -> {
            byte[] logged = entry == null ? null : entry.sectorAt(offset(sector));
            if (logged != null && Checksum.of(logged, 0, SECTOR_BYTES) == wanted) {
              take(sector, logged);
            } else {
              search(sector, wanted, entries);
            }
          });
    }

    private void take(int sector, byte[] read) {
      if (read != null) {
        System.arraycopy(read, 0, bytes, sector * SECTOR_BYTES, SECTOR_BYTES);
        found |= 1 << sector;
      }
      if (--open == 0) {
        serving--;
        send();
      }
    }

    void send() {
      int count = Integer.bitCount(found);
      int[] crcs = new int[count];
      byte[] packed = new byte[count * SECTOR_BYTES];
      int at = 0;
      for (int sector = 0; sector < DiskGeometry.SECTORS_PER_BLOCK; sector++) {
        if ((found >>> sector & 1) != 0) {
          System.arraycopy(bytes, sector * SECTOR_BYTES, packed, at * SECTOR_BYTES, SECTOR_BYTES);
          crcs[at] = Checksum.of(packed, at * SECTOR_BYTES, SECTOR_BYTES);
          at++;
        }
      }
      transport.send(
          request.from(),
          new RepairMessage.SectorsFound(
              request.chunk(), self, request.id(), applied, request.block(), found, crcs, packed));
    }
  }
}
