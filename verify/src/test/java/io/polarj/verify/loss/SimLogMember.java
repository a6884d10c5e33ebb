package io.polarj.verify.loss;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.logstore.node.LogNode;
import io.polarj.logstore.page.PageServer;
import io.polarj.logstore.page.PageStore;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.protocol.PageMessage;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimDisk;
import io.polarj.platform.sim.SimDiskImage;
import io.polarj.platform.sim.SimScheduler;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.server.config.ClusterIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A log node or a page server, which follows the grant as {@code LogMemberRole} does. */
@NullMarked
final class SimLogMember {
  private static final long SPARE = -1;
  private static final int RING_BYTES = 4 << 20;

  private final ServiceKind kind;
  private final String zone;
  private final Address address;
  private final RandomStream random;
  private long id;
  private long firstEpoch;
  private SimDiskImage ring;
  private @Nullable CounterPages pages;
  private @Nullable SimProcess process;
  private @Nullable LogNode node;
  private @Nullable PageServer server;

  SimLogMember(ServiceKind kind, String zone, Address address, RandomStream random) {
    this.kind = kind;
    this.zone = zone;
    this.address = address;
    this.random = random;
    erase();
  }

  private void erase() {
    id = random.nextLong() >>> 2;
    firstEpoch = SPARE;
    pages = null;
    ring = new SimDiskImage(RING_BYTES, random.split("ring" + id));
    SimScheduler installation = new SimScheduler(0);
    SimDisk blank = new SimDisk(ring, installation.newLoop("format", 0), random);
    LogNode.format(blank, SimSite.LOG, id, error -> assertThat(error).isNull());
    installation.runUntil(Long.MAX_VALUE);
  }

  void start(SimSite site) {
    SimProcess started = new SimProcess(site, address);
    process = started;
    started.network.listen(address, this::onMessage);
    if (kind == ServiceKind.LOG_NODE) {
      SimDisk disk = new SimDisk(ring, started.loop, random);
      node =
          LogNode.open(started.loop, started.network, disk, SimSite.LOG, id, SimLogMember::failed);
    }
    started.poll(() -> started.polarCtrl.heartbeat(SimSite.CLUSTER, report()), _ -> {});
    started.poll(
        () -> started.polarCtrl.logGrant(ClusterIdentity.VOLUME),
        reply -> SimSite.decode(reply.grant()).ifPresent(grant -> follow(site, started, grant)));
  }

  private static void failed(IOException cause) {
    throw new UncheckedIOException(cause);
  }

  private void onMessage(Link from, Message message) {
    if (node != null) {
      node.onMessage(from, message);
    } else if (server != null) {
      server.onMessage(from, message);
    }
  }

  private void follow(SimSite site, SimProcess running, Grant grant) {
    boolean named =
        Stream.concat(grant.allNodes().stream(), grant.layout().pageServers().stream())
            .anyMatch(member -> member.id() == id);
    if (!named) {
      if (firstEpoch != SPARE && grant.epoch() >= firstEpoch) {
        crash();
        erase();
        start(site);
      }
      return;
    }
    firstEpoch = firstEpoch == SPARE ? grant.epoch() : firstEpoch;
    if (server != null) {
      server.useGrant(grant);
    } else if (kind == ServiceKind.PAGE_SERVER) {
      if (pages == null) {
        pages = new CounterPages(PageStore.Checkpoint.ofNewMember(grant));
      }
      server =
          new PageServer(
              running.loop,
              running.network,
              id,
              CounterPages.FORMAT,
              pages.openOn(running.loop),
              SimSite.LOG,
              SimSite.PAGES,
              SimLogMember::failed);
      server.start(grant);
    }
  }

  private boolean works() {
    return node != null
        ? node.status().isPresent()
        : server != null && server.status().storedLsn() != PageMessage.NO_LSN;
  }

  boolean serves(Member member) {
    return member.id() == id && works();
  }

  private ServiceInfo report() {
    String state = works() ? ServiceInfo.SERVING : "starting";
    return new ServiceInfo(
        address.toString(),
        kind,
        1,
        address,
        0,
        0,
        0,
        0,
        0,
        firstEpoch == SPARE ? ServiceInfo.SPARE : state,
        Map.of(ServiceInfo.ZONE, zone, ServiceInfo.MEMBER_ID, String.valueOf(id)));
  }

  void crash() {
    requireNonNull(process).kill();
    node = null;
    server = null;
    ring.crash();
  }
}
