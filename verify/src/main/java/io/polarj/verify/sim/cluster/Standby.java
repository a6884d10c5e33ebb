package io.polarj.verify.sim.cluster;

import io.polarj.platform.net.Address;
import io.polarj.platform.random.RandomStream;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import io.polarj.server.standby.SiteClient;
import io.polarj.server.standby.SiteState;
import io.polarj.server.standby.StandbySetup;
import io.polarj.server.standby.StandbyVerb;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.support.Waits;
import io.polarj.verify.sim.os.Machine;
import io.polarj.verify.sim.os.SimOs;
import io.polarj.verify.sim.os.SimProcess;
import io.polarj.verify.workload.ClientThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A synchronous standby on a pool of its own. It reaches its source through a further proxy, which
 * stands in for the router of the source's SQL port.
 */
@NullMarked
final class Standby {
  private static final Logger LOG = LoggerFactory.getLogger(Standby.class);
  private static final Duration THINK_TIME = Duration.ofMillis(50);

  /** Every client sends a command within this time. */
  private static final Duration CLIENT_CYCLE = Duration.ofSeconds(1);

  private final Database database;
  private final Cluster source;
  private final Cluster cluster;
  private final Settings settings;
  private final RandomStream random;
  private final SimProcess gateway;

  /** Takes a base copy of the database, and returns once commits wait for the standby. */
  Standby(SimOs os, Database database, RandomStream random) {
    this.database = database;
    this.random = random;
    source = database.cluster();
    settings = source.pool().settings();
    source.hosts().getFirst().proxy().execute(StandbySession.TABLE);
    Machine machine = source.tcp().attach(new Machine(os, "gateway", "127.0.0.11"));
    gateway = machine.start("proxy");
    gateway.loop().execute(() -> new SimProxy(source.tcp(), gateway, source.identity(), settings));
    Pool pool =
        new Pool(
            os,
            source.tcp(),
            2,
            "standby-",
            Layout.STANDBY.hosts(),
            settings,
            random.split("pool"));
    pool.create();
    cluster = new Cluster(pool, UnaryOperator.identity(), random);
    Address entry = new Address(machine.address(), SimProxy.port(source.identity()));
    new StandbySetup(entry, false, LOG::info)
        .prepare(
            pool.identity(), settings, Networks.separate(pool.identity(), settings), address());
    cluster.start();
    await(SiteState::caughtUp);
  }

  Cluster cluster() {
    return cluster;
  }

  /** Fails the standby over, loses the source under load, and moves its clients here. */
  void takeOver() {
    try (ClientThreads sessions = new ClientThreads()) {
      for (Host host : cluster.hosts()) {
        sessions.start(
            "standby session", host.proxy(), THINK_TIME, each -> new StandbySession(each, host));
      }
      sessions.awaitProgress(sessions.all());
      pauseUpTo(CLIENT_CYCLE);
      failOver(cluster);
      await(SiteState::caughtUp);
      loseSource();
      database.moveTo(cluster);
      promote();
      sessions.awaitProgress(sessions.all()); // Each session writes,
      sessions.awaitProgress(sessions.all()); // and then checks its row.
    }
  }

  /** Shipping ends first, so that the source has commits which the standby lacks. */
  private void loseSource() {
    database.clients().check();
    long checked = System.nanoTime();
    pauseUpTo(CLIENT_CYCLE);
    database.clients().burst();
    LOG.info("FAULT the standby is cut off from its source");
    gateway.kill();
    pauseUpTo(CLIENT_CYCLE);
    boolean failsOver = random.chance(0.75);
    if (failsOver) {
      failOver(source);
      Waits.pause(CLIENT_CYCLE);
    }
    LOG.info("FAULT the source is lost");
    source.pool().hosts().forEach(StorageHost::cutPower);
    source.ctrlMachine().cutPower();
    Waits.pause(CLIENT_CYCLE);
    if (failsOver) {
      // A successor may show those commits, although it must not acknowledge them.
      database.clients().lists().forgetReadsSince(checked);
    }
  }

  private void promote() {
    LOG.info("the standby is being promoted");
    Waits.retry("the standby is not promoted", this::requestPromotion);
    if (random.chance(0.5)) {
      pauseUpTo(Duration.ofMillis(50));
      kill(cluster, cluster.hosts().get(random.nextInt(cluster.hosts().size())));
    }
    await(SiteState::primary);
  }

  private void requestPromotion() {
    try (SiteClient client = SiteClient.remote(address(), settings)) {
      if (!client.state().primary()) {
        client.send(StandbyVerb.PROMOTE);
      }
    } catch (IOException e) {
      throw new StartException(String.valueOf(e.getMessage()), e);
    }
  }

  private static void failOver(Cluster site) {
    int before = site.failovers();
    kill(site, site.primary().orElseThrow());
    Waits.until(() -> "no failover: " + site, () -> site.failovers() > before);
  }

  private static void kill(Cluster site, Host victim) {
    LOG.info("FAULT {} on {}", Fault.KILL, victim);
    site.killNode(victim);
    site.start();
  }

  private void await(Predicate<SiteState> condition) {
    Waits.until(() -> "the nodes of the standby are " + cluster, cluster::isWhole);
    try (SiteClient client = SiteClient.remote(address(), settings)) {
      client.await(condition, Waits.LIMIT);
    } catch (IOException | InterruptedException e) {
      throw new StartException("the standby does not get ready: " + e.getMessage(), e);
    }
  }

  private Address address() {
    return Address.parse(cluster.hosts().getFirst().proxy().toString());
  }

  private void pauseUpTo(Duration limit) {
    LockSupport.parkNanos(random.nextLong(limit.toNanos()));
  }
}
