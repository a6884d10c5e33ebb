package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.random.RandomStream;
import io.polarj.polarctrl.instance.InstanceOrigin;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.protocol.CreateVolume;
import io.polarj.polarctrl.protocol.CtrlRequest;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.InstanceRequest;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.StoredState;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.TopologyMessage;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Generates the life cycles of instances under a few reused names and ports. Clients act on
 * outdated records, messages to the ChunkServers are lost, and PolarCtrl crashes before or after
 * any save.
 */
@NullMarked
final class InstanceSimulationTest {
  private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");
  private static final int INSTANCES = 100;
  private static final long CHUNK = FakeChunkServers.CHUNK_BYTES;
  private static final long DAY_NANOS = TimeUnit.DAYS.toNanos(1);

  private static final class Crash extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final MoveBench bench = new MoveBench(3);
  private final CtrlStore disk = bench.store;
  private final long database = bench.volume("db", 1);

  /** Every version of a record that a host may have copied. */
  private final List<InstanceRecord> copies = new ArrayList<>();

  private final Map<Long, InstanceRecord> last = new HashMap<>();
  private final Map<Long, Long> deletedNanos = new HashMap<>();
  private final Set<Long> purgeRequested = new HashSet<>();
  private final Set<Long> purged = new HashSet<>();
  private RandomStream random = new RandomStream(0);
  private boolean crashing;

  static LongStream seeds() {
    long first = Long.getLong("polarj.seed", 1);
    return LongStream.range(first, first + Long.getLong("polarj.seeds", 1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void nothingIsLostBeforeItsPurgeOrLeftAfterIt(long seed) {
    random = new RandomStream(seed);
    bench.store = crashingStore();
    bench.restart();
    crashing = true;
    for (int steps = 0; last.size() < INSTANCES; steps++) {
      assertThat(steps).as("steps without enough instances").isLessThan(200_000);
      try {
        step();
      } catch (Crash _) {
        bench.restart();
      }
    }
    crashing = false;
    deleteAllAndLetThemExpire();
    assertThat(disk.loadInstances()).isEmpty();
    assertThat(disk.load().volumes()).extracting(VolumeInfo::name).containsExactly("db");
    assertThat(disk.load().snapshots()).isEmpty();
    assertThat(disk.loadTopologies()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void sleepDropsNoClientOrWorkAndEveryClientIsServed(long seed) {
    random = new RandomStream(seed);
    InstanceSpec spec = new InstanceSpec(List.of("a"), 0, 4000, 0, false, Map.of());
    ask(
        new InstanceRequest.Create(
            1, InstanceRecord.of("i", 1, InstanceOrigin.newVolume(1, CHUNK, CHUNK, 3), spec)));
    bench.runSeconds(10);
    ask(new InstanceRequest.Change(2, disk.loadInstances().getFirst().next(InstanceState.RUNNING)));
    bench.store = crashingStore();
    bench.restart();
    SimulatedHosts hosts = new SimulatedHosts(bench, random);
    for (int round = 0; round < 100; round++) {
      crashing = true;
      for (int step = 0; step < 400; step++) {
        try {
          hosts.disturb();
          hosts.step();
        } catch (Crash _) {
          bench.restart();
        }
      }
      crashing = false;
      hosts.checkProgress(round % 10 == 0);
    }
  }

  private CtrlStore crashingStore() {
    return (CtrlStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {CtrlStore.class},
            (_, method, arguments) -> {
              if (!method.getName().startsWith("save")) {
                return method.invoke(disk, arguments);
              }
              maybeCrash();
              method.invoke(disk, arguments);
              checkStore();
              maybeCrash();
              return null;
            });
  }

  private void maybeCrash() {
    if (crashing && random.nextInt(25) == 0) {
      throw new Crash();
    }
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private void step() {
    List<InstanceRecord> stored = disk.loadInstances();
    if (stored.isEmpty() || random.nextInt(8) == 0) {
      create(stored);
    }
    if (!stored.isEmpty()) {
      InstanceRecord record = any(random.nextInt(5) == 0 ? copies : stored);
      switch (random.nextInt(8)) {
        case 0 -> offer(any(copies));
        case 1 -> join(record);
        case 2 -> tryStorageCommands(any(stored).name());
        default -> change(record, any(List.of(InstanceState.values())), random.nextInt(8) == 0);
      }
    }
    bench.clock.pass(200);
    bench.servers.beat(bench.plane);
    bench.plane.tick();
    bench.servers.deliverSome(bench.plane, random);
  }

  private CtrlStatus ask(CtrlRequest request) {
    bench.ask(request);
    return bench.onlyReply().status();
  }

  private void create(List<InstanceRecord> stored) {
    long id = bench.nextRequest();
    List<InstanceOrigin> origins =
        new ArrayList<>(
            List.of(
                InstanceOrigin.newVolume(id, CHUNK, CHUNK, 3),
                InstanceOrigin.cloneOf("db", database, 0)));
    stored.forEach(
        parent -> origins.add(InstanceOrigin.cloneOf(parent.name(), parent.volume(), 0)));
    InstanceSpec spec =
        new InstanceSpec(List.of("h"), 0, 4000 + 5 * random.nextInt(20), 0, false, Map.of());
    ask(new InstanceRequest.Create(id, InstanceRecord.of(any(NAMES), id, any(origins), spec)));
  }

  private void change(InstanceRecord record, InstanceState state, boolean protect) {
    boolean current = disk.loadInstances().contains(record);
    if (current && state == InstanceState.PURGING) {
      purgeRequested.add(record.id());
    }
    InstanceSpec spec =
        new InstanceSpec(List.of("h"), 0, record.spec().firstPort(), 0, protect, Map.of());
    if (ask(new InstanceRequest.Change(0, record.next(state, spec))) == CtrlStatus.OK) {
      assertThat(current).as("the change was based on the stored revision").isTrue();
    }
    purgeRequested.clear();
  }

  private void offer(InstanceRecord copy) {
    List<InstanceRecord> before = disk.loadInstances();
    if (copy.volume() != 0) {
      assertThat(ask(new InstanceRequest.Adopt(0, copy)))
          .isEqualTo(
              bench.servers.deletedVolumes.contains(copy.volume())
                  ? CtrlStatus.STALE_EPOCH
                  : CtrlStatus.OK);
      assertThat(disk.loadInstances()).isEqualTo(before);
    }
  }

  /** A node of that instance reports. Its process ID is the instance's ID. */
  private void join(InstanceRecord record) {
    Address address = new Address("h", record.spec().firstPort());
    Member node = new Member("primary", Member.Phase.RUNNING, 1, record.id(), address, address);
    List<Message> answers = new ArrayList<>();
    Link link =
        new Link() {
          @Override
          public Address remote() {
            return address;
          }

          @Override
          public void send(Message message) {
            answers.add(message);
          }

          @Override
          public void close() {}
        };
    bench
        .plane
        .coordinator()
        .onMessage(
            link,
            new TopologyMessage.MemberHeartbeat(
                record.scope(),
                node,
                bench.clock.nanoTime(),
                MemberState.JOINING,
                0,
                0,
                0,
                true,
                30,
                false,
                false));
    assertThat(!answers.isEmpty())
        .as("the node takes part in an election")
        .isEqualTo(
            disk.loadInstances().stream()
                .anyMatch(it -> it.id() == record.id() && it.state().hasDatabase()));
  }

  private void tryStorageCommands(String name) {
    Operator operator = bench.plane.operator();
    List<Runnable> commands =
        List.of(
            () -> operator.deleteVolume(name, true),
            () -> operator.restoreSnapshot(name, 1),
            () -> operator.createVolume(name, CHUNK, CHUNK, 3),
            () -> operator.cloneSnapshot("db", 1, name));
    assertThatThrownBy(any(commands)::run).hasMessageContaining("belongs to the instance");
    assertThat(ask(new CreateVolume(0, name, CHUNK, CHUNK, 3))).isEqualTo(CtrlStatus.INVALID);
  }

  /** Runs after every save. */
  private void checkStore() {
    StoredState state = disk.load();
    state.orders().forEach(order -> bench.servers.deletedVolumes.add(order.volume()));
    List<InstanceRecord> records = disk.loadInstances();
    Set<Integer> ports = new HashSet<>();
    for (InstanceRecord record : records) {
      assertThat(purged.contains(record.id())).as("%s has returned", record).isFalse();
      assertThat(
              IntStream.range(0, InstanceSpec.PORTS)
                  .allMatch(i -> ports.add(record.spec().firstPort() + i)))
          .as("distinct ports")
          .isTrue();
      if (record.state().hasDatabase()) {
        assertThat(state.volumes())
            .anyMatch(it ->
                it.id() == record.volume() && it.name().equals(record.name()) && it.complete());
      }
      InstanceRecord before = last.put(record.id(), record);
      if (!record.equals(before)) {
        copies.add(record);
      }
      if (before != null && before.state() != record.state()) {
        checkTransition(before, record, state);
      }
    }
    for (InstanceRecord known : last.values()) {
      if (!records.contains(known) && purged.add(known.id())) {
        assertThat(known.state()).isEqualTo(InstanceState.PURGING);
        assertThat(state.volumes()).noneMatch(volume -> volume.name().equals(known.name()));
      }
    }
  }

  private void checkTransition(InstanceRecord before, InstanceRecord after, StoredState state) {
    long now = bench.clock.nanoTime();
    assertThat(before.state()).isNotEqualTo(InstanceState.PURGING);
    if (after.state() == InstanceState.DELETED) {
      assertThat(before.spec().deletionProtected()).isFalse();
      assertThat(state.volumes()).noneMatch(volume -> volume.parent() == after.volume());
      deletedNanos.put(after.id(), now);
    } else if (before.state().hasDatabase() && !after.state().hasDatabase()) {
      assertThat(List.of(before.state(), after.state()))
          .containsExactly(InstanceState.DELETED, InstanceState.PURGING);
      if (!purgeRequested.contains(after.id())) {
        assertThat(now - deletedNanos.getOrDefault(after.id(), now))
            .isGreaterThanOrEqualTo(DAY_NANOS);
      }
    }
  }

  /** Each generation of clones takes a day, and restarts of PolarCtrl must not begin it again. */
  private void deleteAllAndLetThemExpire() {
    for (int step = 0; step < NAMES.size() * 200 && !disk.loadInstances().isEmpty(); step++) {
      for (InstanceRecord record : disk.loadInstances()) {
        if (record.state() != InstanceState.DELETED) {
          InstanceState next =
              record.state() == InstanceState.CREATING
                  ? InstanceState.RUNNING
                  : InstanceState.DELETED;
          change(record, record.spec().deletionProtected() ? record.state() : next, false);
        }
      }
      if (step % 50 == 0) {
        bench.restart();
      }
      bench.clock.pass(TimeUnit.MINUTES.toMillis(10));
      bench.run(2);
    }
    bench.runSeconds(10);
  }
}
