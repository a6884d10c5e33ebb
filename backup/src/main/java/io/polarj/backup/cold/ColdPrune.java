package io.polarj.backup.cold;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.backup.repository.Workers;
import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.api.LogPosition;
import io.polarj.engine.lsm.cold.ColdObjects;
import io.polarj.engine.lsm.cold.ColdUse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Deletes the objects of a cold store that nothing refers to. Used once, by one thread.
 *
 * <ol>
 *   <li>A primary <i>lists</i> the objects that it does not use, under {@code unused/POSITION}. No
 *       database whose history has passed that position will ever use them.
 *   <li>A cluster <i>releases</i> a list once its nodes, volumes, snapshots and backups have passed
 *       it.
 *   <li>An object is deleted once every {@linkplain ColdUsers registered} cluster has released a
 *       list that has it.
 * </ol>
 *
 * <p>Each step stores a fact that stays true, so prunes need no lock and no clock, and may be
 * interrupted. The order of the reads matters, because databases and backups keep running.
 */
public final class ColdPrune {
  private static final String LISTS = "unused/";

  /** The cluster that prunes. */
  public interface Site {
    /** Empty on a standby, whose log lacks the newest objects. It uses its source's lists. */
    Optional<ColdUse> use() throws IOException;

    /** The running database, at its oldest snapshot on any node. */
    DatabaseCopy database() throws IOException;

    /** The databases in all snapshots and other volumes. Throws if any of them may be hidden. */
    List<DatabaseCopy> otherCopies() throws IOException;
  }

  /** Reads the backups in the cluster's targets. Throws if any of them may be hidden. */
  public interface Backups {
    List<DatabaseCopy> in(List<String> targets) throws IOException;
  }

  /** {@code kept} counts the unused objects by what still may refer to them. */
  public record Result(int deleted, Map<String, Integer> kept) {}

  private final ObjectStore objects;
  private final ColdUsers users;
  private final ColdUsers.Cluster cluster;
  private final Site site;
  private final Backups backups;
  private final Map<LogPosition, Set<String>> lists = new HashMap<>();
  private final Map<String, Integer> kept = new TreeMap<>();

  public ColdPrune(ObjectStore objects, ColdUsers.Cluster cluster, Site site, Backups backups) {
    this.objects = objects;
    this.users = new ColdUsers(objects);
    this.cluster = cluster;
    this.site = site;
    this.backups = backups;
  }

  public Result run() throws IOException {
    readLists();
    Set<String> stored = new HashSet<>(objects.list(ColdObjects.PREFIX));
    lists.values().forEach(names -> names.retainAll(stored));
    Optional<ColdUse> use = site.use();
    DatabaseCopy database = site.database();
    if (use.isPresent()) {
      listUnused(stored, use.get(), database);
    }
    List<DatabaseCopy> copies = new ArrayList<>(List.of(database));
    // A running backup has a snapshot until its manifest exists.
    copies.addAll(site.otherCopies());
    List<String> targets = users.targets(cluster.id());
    copies.addAll(backups.in(targets));
    List<LogPosition> released =
        lists.keySet().stream()
            .filter(position -> copies.stream().allMatch(copy -> copy.hasPassed(position)))
            .toList();
    users.release(cluster, released);
    Set<String> unused = namesIn(listsPassedBy(atItsEnd(database)));
    for (DatabaseCopy copy : copies) {
      keepAllBut(listsPassedBy(copy), copy.name(), unused);
    }
    unused.retainAll(namesIn(released));
    for (ColdUsers.Registration other : users.registrations()) {
      if (!other.cluster().id().equals(cluster.id())) {
        keepAllBut(other.released(), other.cluster().toString(), unused);
      }
    }
    if (!targets.containsAll(users.targets(cluster.id()))) {
      users.register(cluster);
      throw new IOException(
          "nothing was deleted, because the cluster has gained a backup target meanwhile; run the command again");
    }
    delete(unused);
    return new Result(unused.size(), kept);
  }

  private void readLists() throws IOException {
    for (String key : objects.list(LISTS)) {
      Optional<LogPosition> position = LogPosition.parse(key.substring(LISTS.length()));
      Optional<byte[]> content = objects.get(key);
      if (position.isPresent() && content.isPresent()) {
        lists.put(
            position.get(),
            new String(content.get(), UTF_8)
                .lines()
                .collect(Collectors.toCollection(HashSet::new)));
      }
    }
  }

  /** An object stays in the earliest list of this history, which is released first. */
  private void listUnused(Set<String> stored, ColdUse use, DatabaseCopy database)
      throws IOException {
    Set<String> unused = new HashSet<>(stored);
    unused.removeAll(use.objects());
    unused.removeAll(namesIn(listsPassedBy(atItsEnd(database))));
    if (!unused.isEmpty()) {
      objects.put(LISTS + use.position(), String.join("\n", unused).getBytes(UTF_8));
      lists.put(use.position(), unused);
    }
  }

  /** The copy once it has followed its current timeline to the end. */
  private static DatabaseCopy atItsEnd(DatabaseCopy copy) {
    return new DatabaseCopy(copy.name(), copy.timelines(), Long.MAX_VALUE);
  }

  private List<LogPosition> listsPassedBy(DatabaseCopy copy) {
    return lists.keySet().stream().filter(copy::hasPassed).toList();
  }

  private Set<String> namesIn(Collection<LogPosition> positions) {
    return positions.stream()
        .flatMap(position -> lists.getOrDefault(position, Set.of()).stream())
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Takes the objects that are in none of those lists out of {@code unused}. */
  private void keepAllBut(Collection<LogPosition> positions, String holder, Set<String> unused) {
    int before = unused.size();
    if (unused.retainAll(namesIn(positions))) {
      kept.put(holder, before - unused.size());
    }
  }

  private void delete(Set<String> unused) throws IOException {
    Workers.forEach(unused, objects::delete);
    for (Map.Entry<LogPosition, Set<String>> list : lists.entrySet()) {
      if (unused.containsAll(list.getValue())) {
        objects.delete(LISTS + list.getKey());
      }
    }
  }
}
