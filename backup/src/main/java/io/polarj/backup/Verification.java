package io.polarj.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** Reads every object that a restore could need, and checks the archive for gaps. */
public final class Verification {
  private Verification() {}

  /** Returns one message for each damaged or missing object. */
  public static List<String> run(Inventory inventory, StoreAccess access, Consumer<String> output)
      throws IOException {
    Repository repository = inventory.repository();
    Queue<String> findings = new ConcurrentLinkedQueue<>(inventory.problems());
    if (inventory.backups().isEmpty()) {
      findings.add(
          "there is no complete backup: no valid manifest in "
              + repository.location()
              + "/"
              + Manifest.PREFIX);
    }
    Map<String, List<String>> users = new TreeMap<>();
    ColdVerification cold = new ColdVerification(inventory, access);
    Set<String> unreadable = new TreeSet<>();
    for (Manifest backup : inventory.backups()) {
      String user = "backup " + backup.id();
      try {
        backup
            .blockKeys(repository)
            .forEach(key -> users.computeIfAbsent(key, _ -> new ArrayList<>()).add(user));
      } catch (DamagedObjectException e) {
        findings.add(e.getMessage() + "; needed by " + user);
      }
      try {
        cold.add(backup);
      } catch (DamagedObjectException e) {
        unreadable.add(e.getMessage());
      }
    }
    inventory.segments().stream()
        .filter(segment -> !cold.hasRead(segment))
        .forEach(segment -> users.put(segment.key(), List.of("the redo archive")));
    Progress progress = new Progress("verifying objects", users.size(), Long::toString, output);
    Workers.forEach(
        users.keySet(),
        Workers.TRANSFERS,
        key -> {
          try {
            repository.read(key);
          } catch (DamagedObjectException e) {
            findings.add(e.getMessage() + "; needed by " + String.join(", ", users.get(key)));
          }
          progress.add(1);
        });
    // The pass above has normally named these objects, together with what needs them.
    unreadable.removeIf(
        damage -> findings.stream().anyMatch(finding -> finding.startsWith(damage)));
    findings.addAll(unreadable);
    findings.addAll(cold.run(output, _ -> {}));
    findGaps(inventory, gap -> findings.add(gap.getMessage()));
    return findings.stream().distinct().sorted().toList();
  }

  /** A period without archiving is no damage once a later backup exists. */
  private static void findGaps(Inventory inventory, Consumer<DamagedObjectException> report) {
    for (TimelineHead head : inventory.archives()) {
      List<Manifest> backups = inventory.backupsOf(head);
      if (!backups.isEmpty()) {
        new ArchivedRedo(inventory, head, Math.max(head.startLsn(), backups.getFirst().endLsn()))
            .gap()
            .ifPresent(report);
      }
    }
  }
}
