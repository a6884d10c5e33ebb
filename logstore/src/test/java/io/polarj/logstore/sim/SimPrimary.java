package io.polarj.logstore.sim;

import io.polarj.logstore.page.PageClient;
import io.polarj.logstore.protocol.Batch;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.writer.QuorumWriter;
import io.polarj.logstore.writer.Stall;

/** One incarnation of a primary. It writes in bursts, reads pages and releases old versions. */
final class SimPrimary extends SimProcess implements QuorumWriter.Listener {
  private QuorumWriter writer;
  private PageClient pages;
  private long writerEpoch;
  private int backlog;
  private boolean recovered;
  private boolean stopped;

  SimPrimary(World world, Member member) {
    super(world, member);
  }

  @Override
  void run() {
    Grant grant = world.directory.grantToNewWriter();
    writerEpoch = grant.epoch();
    writer = new QuorumWriter(loop, network, world.settings, grant, this);
    pages = world.pageClient(this);
    writer.start();
    // A deposed primary hears nothing from the control plane, so only the log nodes can stop it.
    world.followGrants(
        this,
        next -> {
          if (next.writerEpoch() == writerEpoch) {
            writer.advance(next);
            pages.useServers(next.layout().pageServers());
          }
        });
    every(world.burstNanos, this::work);
  }

  boolean isStopped() {
    return stopped || !isRunning();
  }

  /** Whether it has recovered and all its redo is durable. */
  boolean isIdle() {
    return recovered && writer.durableLsn() == writer.endLsn();
  }

  private void work() {
    long horizonLsn = Math.min(writer.durableLsn(), world.replica.oldestLsn());
    world.oracle.releasedVersionsBelow(horizonLsn);
    pages.releaseVersionsBelow(horizonLsn, writerEpoch);
    pages.hurryCheckpoints(writer.usedPercent() >= 50);
    if (!recovered) {
      return;
    }
    backlog = 1 + random.nextInt(6);
    append();
    long pageId = world.oracle.somePageId(random);
    long atLsn = writer.durableLsn();
    pages.read(
        pageId,
        world.oracle.lastChangeLsn(pageId, atLsn),
        atLsn,
        (outcome, page) -> world.oracle.pageRead(pageId, atLsn, outcome, page));
  }

  private void append() {
    for (; backlog > 0 && world.writing && writer.hasRoom(); backlog--) {
      long lead = writer.endLsn() - world.oracle.durableLsn();
      long lag = writer.endLsn() - world.highestAppliedLsn();
      if (lead >= world.settings.maxLeadBytes() || lag >= world.settings.maxApplyLagBytes()) {
        throw new Violation(
            "L6",
            "a batch starts %d after the durable LSN and %d after the page servers",
            lead,
            lag);
      }
      Batch batch =
          world.oracle.nextBatch(writerEpoch, writer.endLsn(), world.settings.maxBatchBytes());
      writer.append(batch.startLsn(), batch.endLsn(), batch.redo());
    }
  }

  @Override
  public void recovered(long endLsn) {
    recovered = true;
    world.oracle.recovered(writerEpoch, endLsn);
    loop.reached(World.Event.RECOVERED);
  }

  @Override
  public void progressed(long durableLsn) {
    world.oracle.durable(durableLsn);
    loop.reached(World.Event.COMMITTED);
    append();
  }

  @Override
  public void stalled(Stall stall) {
    if (stall == Stall.RECOVERY_INCOMPLETE) {
      world.directory.renew(writerEpoch);
    }
  }

  @Override
  public void stopped(String reason) {
    if (world.directory.grant().writerEpoch() == writerEpoch) {
      throw new Violation("L7", "the newest writer has stopped: %s", reason);
    }
    stopped = true;
    crash(false);
  }
}
