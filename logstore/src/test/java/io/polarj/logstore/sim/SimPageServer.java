package io.polarj.logstore.sim;

import io.polarj.logstore.page.PageServer;
import io.polarj.logstore.page.PageStore;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.protocol.PageMessage;
import io.polarj.logstore.protocol.PageMessage.Copied;
import io.polarj.logstore.protocol.PageMessage.CopyPages;
import io.polarj.logstore.protocol.PageMessage.ServerStatus;
import java.io.IOException;
import java.util.List;

/** A page server and its storage. */
final class SimPageServer extends SimProcess {
  final SimPageStore store;
  private PageServer server;

  /** A spare has been offered for it, so the log nodes may have stopped holding its redo. */
  boolean condemned;

  SimPageServer(World world, Member member, PageStore.Checkpoint checkpoint) {
    super(world, member);
    store = new SimPageStore(random.split("store"), checkpoint);
  }

  @Override
  void run() {
    store.attach(loop);
    store.latency(world.latencyNanos / 2);
    server =
        new PageServer(
            loop,
            network,
            member.id(),
            ModelFormat.INSTANCE,
            store,
            world.settings,
            world.pageSettings,
            this::onFailure);
    network.listen(
        member.address(),
        (from, message) -> {
          if (message instanceof CopyPages copy && random.chance(0.3)) {
            // An overloaded server refuses, so that its peer continues with another source.
            from.send(new Copied(copy.requestId(), PageMessage.NO_LSN, 0, List.of()));
          } else {
            server.onMessage(from, message);
          }
          checkMemory();
        });
    server.start(world.directory.grant());
    world.followGrants(this, server::useGrant);
  }

  /** Only a server that has been replaced may miss redo. */
  private void onFailure(IOException error) {
    if (world.directory.grant().layout().pageServers().contains(member)) {
      throw new Violation("L5", "%s", error.getMessage());
    }
    lose();
  }

  /** Each log node's reply may still arrive after the server has paused. */
  private void checkMemory() {
    long limit = world.pageSettings.maxBlockedPendingBytes() + 8L * world.settings.maxBatchBytes();
    if (server.pendingBytes() > limit) {
      throw new Violation("P4", "a page server holds %d bytes of redo", server.pendingBytes());
    }
  }

  @Override
  void crashStorage(boolean powerLoss) {
    world.noteApplied(status().appliedLsn());
    store.crash();
  }

  @Override
  void slowStorage(long latencyNanos) {
    store.latency(latencyNanos);
  }

  ServerStatus status() {
    return server.status();
  }

  /** Whether it could supply every page to the others. */
  boolean isWholeCopy() {
    return !isLost()
        && !condemned
        && store.lastCheckpoint().seeded()
        && store.damagedPageIds().isEmpty();
  }
}
