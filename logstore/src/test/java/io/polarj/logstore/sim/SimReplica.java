package io.polarj.logstore.sim;

import io.polarj.logstore.page.PageClient;
import io.polarj.logstore.protocol.Batch;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.reader.LogReader;
import java.util.ArrayList;
import java.util.List;

/**
 * A follower of the log. It reads pages at any LSN from its snapshot on, even within a batch, and
 * sometimes before it, which may be refused but never answered wrongly.
 */
final class SimReplica extends SimProcess implements LogReader.Listener {
  private final List<Long> readLsns = new ArrayList<>();
  private LogReader reader;
  private PageClient pages;
  private long lsn = Oracle.FIRST_LSN;
  private long snapshotLsn = Oracle.FIRST_LSN;

  SimReplica(World world, Member member) {
    super(world, member);
  }

  @Override
  void run() {
    readLsns.clear();
    reader =
        new LogReader(
            loop, network, world.settings, world.directory.grant().layout().logNodes(), lsn, this);
    pages = world.pageClient(this);
    world.followGrants(
        this,
        grant -> {
          reader.useNodes(grant.layout().logNodes());
          pages.useServers(grant.layout().pageServers());
        });
    reader.resume();
    every(world.settings.tickNanos(), this::work);
  }

  long lsn() {
    return lsn;
  }

  /** The lowest LSN at which it reads or may read, which the primary learns without delay. */
  long oldestLsn() {
    return readLsns.stream().reduce(snapshotLsn, Math::min);
  }

  private void work() {
    reader.hold(member.id(), world.directory.grant().epoch(), lsn, 0);
    if (random.chance(0.5)) {
      snapshotLsn = lsn;
    }
    boolean expired = random.chance(0.1);
    long atLsn =
        expired ? random.nextLong(lsn) : snapshotLsn + random.nextLong(lsn - snapshotLsn + 1);
    Long held = Math.max(atLsn, snapshotLsn);
    long pageId = world.oracle.somePageId(random);
    readLsns.add(held);
    pages.read(
        pageId,
        atLsn,
        atLsn,
        (outcome, page) -> {
          readLsns.remove(held);
          world.oracle.pageRead(pageId, atLsn, outcome, page);
        });
  }

  @Override
  public void batch(Batch batch) {
    world.oracle.read(lsn, batch);
    lsn = batch.endLsn();
  }

  @Override
  public void released(long startLsn) {
    throw new Violation("L5", "the log starts at %d, after a follower at %d", startLsn, lsn);
  }
}
