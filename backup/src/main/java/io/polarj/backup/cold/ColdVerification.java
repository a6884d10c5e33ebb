package io.polarj.backup.cold;

import io.polarj.backup.archive.ArchivedRedo;
import io.polarj.backup.archive.Inventory;
import io.polarj.backup.archive.Segment;
import io.polarj.backup.archive.TimelineHead;
import io.polarj.backup.repository.Contents;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.Step;
import io.polarj.backup.repository.Workers;
import io.polarj.engine.instance.ColdReferences;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Checks the cold objects that backups and archived redo need. It derives them from the stored
 * pages and redo, so it does not depend on what a manifest names. It holds one name for each
 * object. One thread.
 */
public final class ColdVerification {
  private final Inventory inventory;
  private final Repository repository;
  private final StoreAccess access;
  private final List<String> findings = new ArrayList<>();
  private final Set<Segment> intactSegments = new HashSet<>();

  /** By the store's location and the object's name: what needs the object. */
  private final Map<String, Map<String, List<String>>> users = new TreeMap<>();

  public ColdVerification(Inventory inventory, StoreAccess access) {
    this.inventory = inventory;
    this.repository = inventory.repository();
    this.access = access;
  }

  /**
   * Adds the objects of a backup, and of every point between it and the next backup of each
   * history.
   */
  public void add(Manifest backup, Step step) throws IOException {
    Set<String> own = new HashSet<>(backup.coldObjects(repository));
    Set<String> later = new HashSet<>();
    ColdReferences references = replay(backup, own);
    if (backup.cold() != null && own.size() != backup.cold().count()) {
      findings.add(
          "backup " + backup.id() + " refers to cold objects that its manifest does not name");
    }
    Set<String> external = new HashSet<>(own);
    external.removeAll(backup.includedObjects(repository));
    require(backup, external, "backup " + backup.id());
    for (Continuation next : continuations(backup)) {
      follow(references != null ? references : replay(backup, own), next, later, step);
      references = null; // Each history advances a copy of its own.
    }
    later.removeAll(own);
    require(backup, later, "the redo archive after backup " + backup.id());
  }

  /** The redo of one history from a backup to the next backup, a gap or the head. */
  private record Continuation(ArchivedRedo redo, long fromLsn, long toLsn) {}

  private List<Continuation> continuations(Manifest backup) {
    List<Continuation> continuations = new ArrayList<>();
    for (TimelineHead head : inventory.leaves()) {
      List<Manifest> backups = inventory.backupsOf(head);
      if (backups.contains(backup)) {
        ArchivedRedo redo = new ArchivedRedo(inventory, head, backup.endLsn());
        long endLsn =
            backups.stream()
                .skip(backups.indexOf(backup) + 1L)
                .mapToLong(Manifest::endLsn)
                .reduce(redo.missing().map(Segment::startLsn).orElse(head.endLsn()), Math::min);
        continuations.add(new Continuation(redo, backup.endLsn(), endLsn));
      }
    }
    return continuations;
  }

  /** The amount of archived redo that adding every backup reads. */
  public long redoBytes() {
    return inventory.backups().stream()
        .flatMap(backup -> continuations(backup).stream())
        .mapToLong(next -> next.toLsn - next.fromLsn)
        .sum();
  }

  /** Adds the objects of a backup alone. */
  public void addWithoutArchive(Manifest backup) throws IOException {
    Set<String> names = new HashSet<>();
    replay(backup, names);
    names.removeAll(backup.includedObjects(repository));
    require(backup, names, "backup " + backup.id());
  }

  private ColdReferences replay(Manifest backup, Set<String> names) throws IOException {
    ColdReferences references =
        Contents.read(repository, backup).coldReferences(repository, backup.checkpoint().lsn());
    references.collect(names);
    return references;
  }

  private void follow(ColdReferences references, Continuation next, Set<String> names, Step step)
      throws IOException {
    next.redo.forEachGroup(
        next.toLsn,
        step,
        group -> {
          references.apply(group);
          references.collect(names);
        });
    intactSegments.addAll(next.redo.segmentsRead());
  }

  private void require(Manifest backup, Set<String> names, String user) {
    if (names.isEmpty()) {
      return;
    }
    Optional<String> location = access.coldLocation(inventory, backup);
    if (location.isEmpty()) {
      findings.add(
          "%s needs %d cold objects, which were not checked; name a directory whose polarj.conf sets cold.target with --data"
              .formatted(user, names.size()));
      return;
    }
    Map<String, List<String>> objects = users.computeIfAbsent(location.get(), _ -> new HashMap<>());
    names.forEach(name -> objects.computeIfAbsent(name, _ -> new ArrayList<>()).add(user));
  }

  /** Whether the segment was read on the way, so that it need not be downloaded again. */
  public boolean hasRead(Segment segment) {
    return intactSegments.contains(segment);
  }

  /** Reads each object once, and returns one message for each that is damaged or missing. */
  public List<String> run(Consumer<String> output, Workers.Task<String> beforeRead)
      throws IOException {
    for (Map.Entry<String, Map<String, List<String>>> store : users.entrySet()) {
      try (ColdTarget target = access.openCold(store.getKey())) {
        target
            .damage(store.getValue().keySet(), output, beforeRead)
            .forEach((name, message) ->
                findings.add(
                    message + "; needed by " + String.join(", ", store.getValue().get(name))));
      }
    }
    return findings;
  }
}
