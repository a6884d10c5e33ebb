package io.polarj.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.backup.cold.ColdPrune;
import io.polarj.backup.cold.ColdUsers;
import io.polarj.backup.cold.DatabaseCopy;
import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.lsm.cold.ColdObjects;
import io.polarj.engine.lsm.cold.ColdUse;
import io.polarj.engine.redo.Timelines;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random histories of clusters that share a cold store, against the objects that they refer to. */
class ColdPruneTest {
  private final Map<String, byte[]> stored = new ConcurrentHashMap<>();
  private final ObjectStore store = new MapStore(stored);
  private final ColdUsers users = new ColdUsers(store);
  private final List<Cluster> clusters = new ArrayList<>();
  private Random random;
  private long nextId = 1;

  private record MapStore(Map<String, byte[]> objects) implements ObjectStore {
    @Override
    public void put(String key, byte[] content) {
      objects.put(key, content);
    }

    @Override
    public Optional<byte[]> get(String key) {
      return Optional.ofNullable(objects.get(key));
    }

    @Override
    public void forEachKey(String prefix, Consumer<String> visitor) {
      objects.keySet().stream().filter(key -> key.startsWith(prefix)).forEach(visitor);
    }

    @Override
    public void delete(String key) {
      objects.remove(key);
    }

    @Override
    public String location() {
      return "the heap";
    }
  }

  /** A database at one point of its history. */
  private record State(Timelines timelines, long lsn, Set<String> objects) {
    DatabaseCopy asCopy() {
      return new DatabaseCopy("a copy", timelines, lsn);
    }
  }

  private final class Cluster implements ColdPrune.Site {
    final ColdUsers.Cluster user = ColdUsers.Cluster.of(nextId++, "test");
    final List<State> log = new ArrayList<>();
    final List<State> snapshots = new ArrayList<>();
    final List<State> backups = new ArrayList<>();

    /** The objects that the clones of the snapshots have uploaded. */
    final Set<String> ofBranches = new HashSet<>();

    /** Null for a primary. */
    Cluster source;

    Cluster(List<State> start) throws IOException {
      log.addAll(start);
      users.register(user);
      clusters.add(this);
    }

    State now() {
      return log.getLast();
    }

    void write(Set<String> objects) {
      log.add(new State(now().timelines, now().lsn + 1, objects));
    }

    void beginTerm() throws IOException {
      source = null;
      log.add(new State(now().timelines.fork(nextId++, now().lsn), now().lsn + 1, now().objects));
      users.register(user);
    }

    void change() {
      if (source != null) {
        log.addAll(source.log.subList(log.size(), Math.min(source.log.size(), log.size() + 3)));
        return;
      }
      Set<String> objects = new HashSet<>(now().objects);
      objects.removeIf(_ -> random.nextInt(3) == 0);
      objects.add(upload());
      write(objects);
    }

    /** The cluster keeps running between the steps of a prune. */
    void meanwhile() {
      switch (random.nextInt(8)) {
        case 0 -> change();
        case 1 -> snapshots.add(now());
        case 2 -> {
          if (!snapshots.isEmpty() && ofBranches.isEmpty()) {
            backups.add(snapshots.removeFirst());
          }
        }
        default -> {}
      }
    }

    @Override
    public Optional<ColdUse> use() {
      meanwhile();
      if (source != null) {
        return Optional.empty();
      }
      write(now().objects);
      return Optional.of(new ColdUse(now().timelines.positionAt(now().lsn), now().objects));
    }

    @Override
    public DatabaseCopy database() {
      return now().asCopy();
    }

    @Override
    public List<DatabaseCopy> otherCopies() {
      meanwhile();
      return snapshots.stream().map(State::asCopy).toList();
    }

    List<DatabaseCopy> backups() {
      meanwhile();
      return backups.stream().map(State::asCopy).toList();
    }

    void prune() throws IOException {
      new ColdPrune(store, user, this, _ -> backups()).run();
    }

    /** With the archive, a backup can be restored to every later point. */
    List<State> restorable() {
      long oldest = backups.stream().mapToLong(State::lsn).min().orElse(Long.MAX_VALUE);
      return log.stream().filter(state -> state.lsn >= oldest).toList();
    }

    Set<String> referenced() {
      Set<String> objects = new HashSet<>(now().objects);
      objects.addAll(ofBranches);
      snapshots.forEach(state -> objects.addAll(state.objects));
      restorable().forEach(state -> objects.addAll(state.objects));
      if (source != null) {
        source.log.stream().skip(log.size()).forEach(state -> objects.addAll(state.objects));
      }
      return objects;
    }

    void deleteSnapshots() {
      snapshots.clear();
      ofBranches.clear();
    }
  }

  private String upload() {
    String name = ColdObjects.PREFIX + nextId++;
    stored.put(name, new byte[0]);
    return name;
  }

  private <T> T any(List<T> list) {
    return list.get(random.nextInt(list.size()));
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("polarj.seeds", 10));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void exactlyTheObjectsWithoutAReferenceAreDeleted(long seed) throws IOException {
    random = new Random(seed);
    new Cluster(List.of(new State(Timelines.initial(nextId++), 1, Set.of())));
    for (int step = 0; step < 200; step++) {
      act(any(clusters));
      for (Cluster cluster : clusters) {
        assertThat(stored.keySet().containsAll(cluster.referenced())).as("step %d", step).isTrue();
      }
    }
    while (clusters.size() > 1) {
      remove(clusters.getLast());
    }
    Cluster last = clusters.getFirst();
    List<String> garbage = store.list(ColdObjects.PREFIX);
    garbage.removeAll(last.now().objects);
    // Copies that are made during a prune may keep its list.
    for (int round = 0; round < 2; round++) {
      last.deleteSnapshots();
      last.backups.clear();
      last.prune();
    }
    assertThat(stored.keySet()).noneMatch(garbage::contains);
  }

  private void act(Cluster cluster) throws IOException {
    int choice = random.nextInt(100);
    if (choice < 30) {
      cluster.change();
    } else if (choice < 65) {
      cluster.prune();
    } else if (choice < 70) {
      cluster.snapshots.add(cluster.now());
      cluster.ofBranches.add(upload());
    } else if (choice < 80) {
      cluster.deleteSnapshots();
    } else if (choice < 90) {
      cluster.backups.clear();
    } else if (choice < 93) {
      cluster.beginTerm();
    } else if (choice < 96 && clusters.size() > 1) {
      remove(cluster);
    } else if (choice < 98 && !cluster.restorable().isEmpty()) {
      new Cluster(List.of(any(cluster.restorable()))).beginTerm();
    } else if (clusters.size() < 3) {
      new Cluster(cluster.log).source = cluster;
    }
  }

  private void remove(Cluster cluster) throws IOException {
    clusters.remove(cluster);
    for (Cluster other : clusters) {
      if (other.source == cluster) {
        other.beginTerm();
      }
    }
    assertThat(users.forgetCluster(cluster.user.id(), clusters.getFirst().user)).isTrue();
  }
}
