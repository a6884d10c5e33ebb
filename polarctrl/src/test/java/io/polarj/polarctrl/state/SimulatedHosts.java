package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.Address;
import io.polarj.platform.random.RandomStream;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.protocol.CtrlRequest;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.InstanceRequest;
import io.polarj.polarctrl.protocol.ServiceHeartbeat;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Three hosts around a real control plane, with the clients and the only node of one instance. A
 * host reads, applies and answers a record in separate steps, and reports are delayed and repeated.
 * Host {@code c} only relays clients.
 */
@NullMarked
final class SimulatedHosts {
  private static final int STEP_MILLIS = 50;
  private static final int MAX_STEPS = 3_000;

  private final class Host {
    final String name;
    boolean up = true;
    boolean gateOpen;
    boolean nodeRuns;
    int waiting;

    /** Past the gate, but unknown to the node. */
    int inTransit;

    int connected;
    @Nullable InstanceRecord read;
    @Nullable InstanceRecord applied;

    Host(String name) {
      this.name = name;
    }

    void reconcile() {
      InstanceRecord now = stored();
      boolean hasClients = waiting + inTransit + connected > 0;
      if (read != null) {
        apply(read);
        read = null;
      } else if (applied == null || applied.generation() != now.generation()) {
        read = now;
      } else if (!now.answeredBy(name)) {
        ask(new InstanceRequest.Change(0, now.answered(name, "", hasClients)));
      } else if (waiting > 0 && now.woken() != now) {
        ask(new InstanceRequest.Change(0, now.woken()));
      }
    }

    void apply(InstanceRecord record) {
      applied = record;
      gateOpen = !record.state().holdsClients();
      if (record.state() == InstanceState.SLEEPING || !record.spec().hosts().contains(name)) {
        if (nodeRuns) {
          assertThat(hosts)
              .as("no client is connected to a stopping node")
              .allMatch(it -> it.connected + it.inTransit == 0);
          assertThat(hasEvent).as("a stopping node has an event").isFalse();
          report = null;
        }
        nodeRuns = false;
      } else if (gateOpen) {
        nodeRuns = true;
      }
    }
  }

  private final MoveBench bench;
  private final RandomStream random;
  private final List<Host> hosts = List.of(new Host("a"), new Host("b"), new Host("c"));
  private @Nullable ServiceHeartbeat report;
  private boolean hasEvent;
  private long backupMillis = InstanceRecord.NEVER;

  SimulatedHosts(MoveBench bench, RandomStream random) {
    this.bench = bench;
    this.random = random;
  }

  private InstanceRecord stored() {
    return bench.store.loadInstances().getFirst();
  }

  private void ask(CtrlRequest request) {
    bench.ask(request);
    assertThat(bench.onlyReply().status()).isEqualTo(CtrlStatus.OK);
  }

  private Host anyHost() {
    return hosts.get(random.nextInt(hosts.size()));
  }

  private boolean nodeRuns() {
    return hosts.stream().anyMatch(it -> it.nodeRuns);
  }

  /** Clients prefer the moments at which the instance is falling asleep. */
  void disturb() {
    Host host = anyHost();
    if (random.nextInt(stored().state().holdsClients() && nodeRuns() ? 25 : 80) == 0) {
      host.waiting++;
    }
    if (host.connected > 0) {
      host.connected--;
      hasEvent = random.nextInt(2) == 0;
    } else if (random.nextInt(60) == 0) {
      hasEvent = false;
    }
  }

  void step() {
    bench.clock.pass(STEP_MILLIS);
    for (Host host : hosts) {
      if (host.up) {
        ask(new InstanceRequest.Heartbeat(0, host.name, !host.name.equals("c")));
        if (random.nextInt(3) == 0) {
          host.reconcile();
        }
        if (host.gateOpen && nodeRuns()) {
          host.inTransit += host.waiting;
          host.waiting = 0;
        }
        if (random.nextInt(12) == 0) {
          host.connected += host.inTransit;
          host.inTransit = 0;
        }
      }
    }
    if (nodeRuns()) {
      report();
    }
    if (random.nextInt(4) == 0) {
      bench.servers.beat(bench.plane);
      bench.plane.tick();
    }
  }

  private void report() {
    if (backupMillis <= bench.clock.wallMillis()) {
      backupMillis = InstanceRecord.NEVER;
    }
    if (report == null) {
      boolean idle = !hasEvent && hosts.stream().allMatch(it -> it.connected == 0);
      report =
          new ServiceHeartbeat(
              bench.nextRequest(),
              FakeChunkServers.CLUSTER,
              new ServiceInfo(
                  stored().scope() + "/node",
                  ServiceKind.PRIMARY,
                  1,
                  new Address("h", 1),
                  0,
                  0,
                  0,
                  0,
                  0,
                  "running",
                  idle ? Map.of(ServiceInfo.IDLE_UNTIL, "" + backupMillis) : Map.of()));
    } else if (random.nextInt(6) == 0) {
      ask(report);
      report = random.nextInt(4) == 0 ? report : null;
    }
  }

  private void await(String what, BooleanSupplier condition) {
    for (int steps = 0; !condition.getAsBoolean(); steps++) {
      assertThat(steps).as("steps until %s", what).isLessThan(MAX_STEPS);
      step();
    }
  }

  private void awaitService() {
    await(
        "all clients are served",
        () -> hosts.stream().allMatch(it -> it.waiting + it.inTransit == 0));
  }

  private void awaitSleep() {
    hasEvent = false;
    hosts.forEach(host -> host.connected = 0);
    await("it sleeps", () -> stored().state() == InstanceState.SLEEPING && !nodeRuns());
  }

  /** Without faults, clients are served, an idle instance sleeps, and a due backup wakes it. */
  void checkProgress(boolean loseHost) {
    anyHost().waiting++;
    awaitService();
    backupMillis = bench.clock.wallMillis() + 15_000;
    awaitSleep();
    await("the backup runs", () -> backupMillis == InstanceRecord.NEVER);
    if (loseHost) {
      Host lost = hosts.get(stored().spec().hosts().contains("a") ? 0 : 1);
      if (random.nextInt(2) == 0) {
        awaitSleep();
      }
      lost.up = false;
      lost.nodeRuns = false;
      lost.gateOpen = false;
      lost.read = null;
      lost.applied = null;
      report = null;
      hosts.getLast().waiting++;
      awaitService();
      assertThat(stored().spec().hosts()).doesNotContain(lost.name, "c");
      lost.up = true;
    }
  }
}
