package io.polarj.backup;

import io.polarj.backup.archive.ArchivedRedo;
import io.polarj.backup.archive.Inventory;
import io.polarj.backup.archive.Segment;
import io.polarj.backup.archive.TimelineHead;
import io.polarj.backup.cold.ColdVerification;
import io.polarj.backup.cold.StoreAccess;
import io.polarj.backup.encryption.EncryptedStore;
import io.polarj.backup.repository.BlockWalk;
import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.Step;
import io.polarj.backup.repository.StoreIdentity;
import io.polarj.backup.repository.Workers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Reads every object that a restore could need, and checks the archive for gaps. */
public final class Verification {
  /** Further damaged blocks are only counted. */
  private static final int MAX_NAMED_BLOCKS = 10_000;

  private final Inventory inventory;
  private final Repository repository;
  private final Consumer<String> output;
  private final Queue<String> findings = new ConcurrentLinkedQueue<>();

  /** Damage that hid other objects. It counts even if a second read of the object succeeds. */
  private final Set<String> unreadable = new TreeSet<>();

  /** The message for each damaged block, by its hash. */
  private final Map<String, String> damagedBlocks = new ConcurrentHashMap<>();

  private final AtomicLong damagedBlockCount = new AtomicLong();

  private Verification(Inventory inventory, Consumer<String> output) {
    this.inventory = inventory;
    this.repository = inventory.repository();
    this.output = output;
  }

  /** Returns one message for each damaged or missing object. */
  public static List<String> run(Inventory inventory, StoreAccess access, Consumer<String> output)
      throws IOException {
    return new Verification(inventory, output).verify(new ColdVerification(inventory, access));
  }

  private List<String> verify(ColdVerification cold) throws IOException {
    findings.addAll(inventory.problems());
    if (repository.store() instanceof EncryptedStore encrypted) {
      findings.addAll(encrypted.keys().damage());
      readIdentities();
    }
    if (inventory.backups().isEmpty()) {
      findings.add(
          "there is no complete backup: no valid manifest in "
              + repository.location()
              + "/"
              + Manifest.PREFIX);
    }
    followRedo(cold);
    readObjects(inventory.segments().stream().filter(segment -> !cold.hasRead(segment)).toList());
    if (!damagedBlocks.isEmpty()) {
      reportDamagedBlocks();
    }
    // The steps above have normally named these objects, together with what needs them.
    unreadable.removeIf(
        damage -> findings.stream().anyMatch(finding -> finding.startsWith(damage)));
    findings.addAll(unreadable);
    findings.addAll(cold.run(output, _ -> {}));
    findGaps();
    return findings.stream().distinct().sorted().toList();
  }

  /** They are empty, so only encrypted ones can be damaged. */
  private void readIdentities() throws IOException {
    for (String key : new StoreIdentity(repository.store()).keys()) {
      try {
        var _ = repository.store().get(key);
      } catch (DamagedObjectException e) {
        findings.add(e.getMessage());
      }
    }
  }

  private void followRedo(ColdVerification cold) throws IOException {
    try (Step step = Step.ofBytes("verifying redo", cold.redoBytes(), output)) {
      for (Manifest backup : inventory.backups()) {
        try {
          cold.add(backup, step);
        } catch (DamagedObjectException e) {
          unreadable.add(e.getMessage());
        }
      }
    }
  }

  private void readObjects(List<Segment> segments) throws IOException {
    long count = BlockWalk.count(repository, inventory.backups()) + segments.size();
    try (Step step = Step.ofObjects("verifying objects", count, output);
        Workers workers = new Workers()) {
      BlockWalk.reachable(
              repository, inventory.backups(), hash -> workers.submit(() -> readBlock(hash, step)))
          .forEach(damage -> unreadable.add(damage.getMessage()));
      for (Segment segment : segments) {
        workers.submit(() -> readSegment(segment, step));
      }
    }
  }

  private void readBlock(String hash, Step step) throws IOException {
    try {
      repository.readBlock(hash);
    } catch (DamagedObjectException e) {
      if (damagedBlockCount.incrementAndGet() <= MAX_NAMED_BLOCKS) {
        damagedBlocks.put(hash, e.getMessage());
      }
    }
    step.advance(1);
  }

  private void readSegment(Segment segment, Step step) throws IOException {
    try {
      inventory.read(segment);
    } catch (DamagedObjectException e) {
      findings.add(e.getMessage() + "; needed by the redo archive");
    }
    step.advance(1);
  }

  private void reportDamagedBlocks() throws IOException {
    Map<String, List<String>> users = new HashMap<>();
    damagedBlocks.keySet().forEach(hash -> users.put(hash, new ArrayList<>()));
    for (Manifest backup : inventory.backups()) {
      String user = "backup " + backup.id();
      BlockWalk.reachable(
          repository,
          List.of(backup),
          hash -> {
            if (users.containsKey(hash)) {
              users.get(hash).add(user);
            }
          });
    }
    damagedBlocks.forEach((hash, message) ->
        findings.add(message + "; needed by " + String.join(", ", users.get(hash))));
    long unnamed = damagedBlockCount.get() - damagedBlocks.size();
    if (unnamed > 0) {
      findings.add(unnamed + " more blocks are damaged or missing, and any backup may need them");
    }
  }

  /** A period without archiving is no damage once a later backup exists. */
  private void findGaps() {
    for (TimelineHead head : inventory.archives()) {
      List<Manifest> backups = inventory.backupsOf(head);
      if (!backups.isEmpty()) {
        new ArchivedRedo(inventory, head, Math.max(head.startLsn(), backups.getFirst().endLsn()))
            .gap()
            .ifPresent(gap -> findings.add(gap.getMessage()));
      }
    }
  }
}
