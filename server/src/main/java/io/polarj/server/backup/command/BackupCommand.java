package io.polarj.server.backup.command;

import io.polarj.backup.BackupWriter;
import io.polarj.backup.Retention;
import io.polarj.backup.Verification;
import io.polarj.backup.archive.ArchivedClock;
import io.polarj.backup.archive.ClusterRecord;
import io.polarj.backup.archive.Inventory;
import io.polarj.backup.archive.Reach;
import io.polarj.backup.archive.TimelineHead;
import io.polarj.backup.cold.ColdListing;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.restore.SchemaChange;
import io.polarj.backup.schedule.ScheduleOwner;
import io.polarj.platform.disk.ByteSize;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.server.admin.HistoryClient;
import io.polarj.server.backup.TargetUsers;
import io.polarj.server.command.SizeArgument;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.StartException;
import io.polarj.server.ctl.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code polarj backup}. */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    description = "Create, list, verify and prune backups in a directory or in S3.")
public final class BackupCommand {
  private static final Logger LOG = LoggerFactory.getLogger(BackupCommand.class);
  private static final long MIN_RATE = 64 << 10;

  @Command(
      name = "create",
      mixinStandardHelpOptions = true,
      description =
          "Back up the running database. Stores only changes, and resumes an interrupted backup.")
  void create(
      @Mixin TargetOptions.OfDatabase target,
      @Option(
              names = "--rate",
              paramLabel = "SIZE",
              converter = SizeArgument.class,
              description =
                  "Maximum bytes read per second; 0 means no limit (default: 64M, or more if that would take over an hour).")
          Optional<Long> rate,
      @Option(
              names = "--quick",
              description = "Reuse the target's unchanged blocks without reading them back.")
          boolean quick,
      @Option(
              names = "--init",
              description =
                  "Accept a target that was emptied or replaced since the cluster last used it, or has lost backups.")
          boolean init,
      @Option(
              names = "--include-cold",
              description =
                  "Also copy the objects of cold tables, so that the backup needs no cold store.")
          boolean includeCold,
      @Option(
              names = "--full",
              description = "Read every page, even if the redo shows that it is unchanged.")
          boolean full,
      @Option(
              names = "--take-over",
              description =
                  "Let this cluster's schedule use the target, and stop that of any other cluster.")
          boolean takeOver) {
    if (rate.filter(limit -> limit != 0 && limit < MIN_RATE).isPresent()) {
      throw new StartException("--rate must be 0 or at least 64K");
    }
    BackupWriter.Options options =
        new BackupWriter.Options(
            rate.orElse(BackupWriter.Options.AUTOMATIC_RATE), !quick, init, includeCold, full);
    target.run(repository -> {
      TargetUsers.requireExclusive(target.data(), repository);
      Manifest backup = backUp(target.data(), repository, options);
      if (takeOver) {
        ScheduleOwner.of(ClusterIdentity.require(target.data()).instanceId())
            .takeOver(repository, backup);
      }
    });
  }

  private static Manifest backUp(Path data, Repository repository, BackupWriter.Options options)
      throws IOException {
    Manifest backup;
    try {
      backup = SnapshotBackup.create(data, repository, options, System.out::println);
    } catch (IOException | RuntimeException e) {
      logInConsole(data, repository, false, String.valueOf(e.getMessage()));
      throw e;
    }
    try {
      new ClusterRecord(data).putBackup(repository, backup);
    } catch (IOException e) {
      System.out.println("warning: cannot record the backup in " + data + ": " + e);
    }
    String summary =
        "backup %s is complete at LSN %d: %s of data, %s added to the target"
            .formatted(
                backup.id(),
                backup.endLsn(),
                ByteSize.format(backup.dataBytes()),
                ByteSize.format(backup.storedBytes()));
    System.out.println(summary);
    logInConsole(data, repository, true, summary);
    return backup;
  }

  /**
   * The backup's outcome does not depend on the console, which may be off or of an older release.
   */
  private static void logInConsole(
      Path data, Repository repository, boolean succeeded, String detail) {
    if (InstanceDirectory.at(data)
        .flatMap(InstanceDirectory::read)
        .filter(InstanceRecord::isLocal)
        .isPresent()) {
      return; // The console of release 0.5 would log a branch's backup as one of db.
    }
    try (HistoryClient console = new HistoryClient(data)) {
      console.reportBackup(repository.location(), succeeded, detail);
    } catch (StartException e) {
      LOG.debug("the backup is missing from the console's event log", e);
    }
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "Show the backups and the points that can be restored.")
  void list(
      @Mixin TargetOptions.OfDatabase target,
      @Option(
              names = "--ddl",
              description = "Also read the archive and show the LSN before each DDL statement.")
          boolean ddl) {
    target.run(repository -> {
      Inventory inventory = new Inventory(repository);
      TextTable table = new TextTable("BACKUP", "TIME", "LSN", "DATA", "ADDED");
      for (Manifest backup : inventory.backups()) {
        table.row(
            backup.id(),
            Instant.ofEpochMilli(backup.millis()),
            backup.endLsn(),
            ByteSize.format(backup.dataBytes()),
            ByteSize.format(backup.storedBytes()));
      }
      System.out.print(inventory.backups().isEmpty() ? "no complete backup\n" : table.toString());
      printWindows(inventory);
      if (ddl) {
        TextTable changes =
            new TextTable("TIMELINE", "DDL TIME", "LSN BEFORE", "OBJECTS", "STATEMENT");
        for (SchemaChange change : SchemaChange.find(inventory)) {
          changes.row(
              change.timeline(),
              Instant.ofEpochMilli(change.millis()),
              change.lsnBefore(),
              String.join(", ", change.objects()).replaceAll("\\p{Cc}", "?"),
              change.statement().isEmpty() ? "unknown" : change.statement());
        }
        System.out.print(changes);
      }
      requireNone(
          Stream.concat(
                  inventory.problems().stream(),
                  ColdListing.run(inventory, target.access(), System.out::println).stream())
              .toList());
    });
  }

  private static void printWindows(Inventory inventory) throws IOException {
    for (Inventory.Window window : inventory.windows()) {
      System.out.printf(
          "restorable from %s (LSN %d) to %s (LSN %d) on timeline %s%n",
          Instant.ofEpochMilli(window.fromMillis()),
          window.fromLsn(),
          Instant.ofEpochMilli(window.toMillis()),
          window.toLsn(),
          window.timeline());
    }
    for (TimelineHead leaf : inventory.leaves()) {
      inventory.backupsOf(leaf).stream()
          .findFirst()
          .map(oldest -> ArchivedClock.of(inventory, leaf, oldest.endLsn()).describeSteps())
          .ifPresent(steps -> steps.forEach(System.out::println));
    }
  }

  @Command(
      name = "verify",
      mixinStandardHelpOptions = true,
      description =
          "Read all backups, the archived redo and their cold objects, and show how far they reach. Exits with 1 and names each damaged or missing object.")
  void verify(@Mixin TargetOptions.OfDatabase target) {
    target.run(repository -> {
      Reach reach = Reach.read(repository, new ClusterRecord(target.data()), System.out::println);
      Inventory inventory = reach.inventory();
      List<String> findings =
          new ArrayList<>(Verification.run(inventory, target.access(), System.out::println));
      // No copy can keep up with a running cluster.
      boolean mayLag =
          reach.isCopy() && DataDirectory.inUse(InstanceDirectory.poolOf(target.data()));
      if (!mayLag) {
        findings.addAll(reach.shortfalls());
      }
      printWindows(inventory);
      requireNone(findings);
      reach.describeVerified().forEach(System.out::println);
    });
  }

  @Command(
      name = "prune",
      mixinStandardHelpOptions = true,
      description = "Remove old backups, and the blocks and redo that only they need.")
  void prune(
      @Mixin TargetOptions.OfDatabase target,
      @Option(names = "--keep", paramLabel = "N", description = "Keep the newest N backups.")
          Optional<Integer> keep,
      @Option(
              names = "--keep-days",
              paramLabel = "DAYS",
              description =
                  "Keep every point of the last DAYS days restorable. Only the time for which the database ran counts.")
          Optional<Integer> days,
      @Option(names = "--dry-run", description = "Only report what would be removed.")
          boolean dryRun,
      @Option(
              names = "--quick",
              description = "Remove older backups without reading the newest one first.")
          boolean quick,
      @Option(
              names = "--trust-clock",
              description =
                  "Count the days by this host's clock, instead of the time for which the database has run.")
          boolean trustClock) {
    if ((keep.isEmpty() && days.isEmpty()) || keep.orElse(1) < 1 || days.orElse(1) < 1) {
      throw new StartException("prune needs --keep N or --keep-days DAYS, each at least 1");
    }
    int count = keep.orElse(1);
    long since = Math.max(0, System.currentTimeMillis() - TimeUnit.DAYS.toMillis(days.orElse(0)));
    Retention retention =
        days.map(number ->
                trustClock
                    ? new Retention(count, since)
                    : Retention.ofAge(count, Duration.ofDays(number)))
            .orElse(Retention.ofCount(count));
    target.run(repository -> {
      TargetUsers.requireExclusive(target.data(), repository);
      Retention.Pruned pruned = retention.prune(repository, target.access(), dryRun, !quick);
      String verb = dryRun ? "would remove" : "removed";
      pruned.backups().forEach(id -> System.out.println(verb + " backup " + id));
      System.out.println(verb + " " + pruned.objects() + " unused objects");
      if (days.isPresent() && !trustClock) {
        warnOfKept(repository, pruned, count, since);
      }
    });
  }

  private static void warnOfKept(
      Repository repository, Retention.Pruned pruned, int count, long sinceMillis)
      throws IOException {
    List<String> kept =
        Manifest.keys(repository).stream()
            .map(key -> key.substring(Manifest.PREFIX.length()))
            .filter(id -> !pruned.backups().contains(id))
            .toList();
    // The newest of the old backups is the base of the later points.
    long old = kept.stream().filter(id -> Manifest.millisOf(id) <= sinceMillis).count();
    long surplus = Math.min(old - 1, kept.size() - count);
    if (surplus > 0) {
      System.out.printf(
          "warning: kept %d backups that this host's clock dates before the period, because the target does not show that the database has run for that long since. Check the clock; --trust-clock removes them%n",
          surplus);
    }
  }

  private static void requireNone(List<String> findings) throws IOException {
    if (!findings.isEmpty()) {
      throw new IOException(
          "the target is damaged or incomplete; copy the objects again, or create a new backup before you prune the older ones (with --init to accept missing ones)\n  "
              + String.join("\n  ", findings));
    }
  }
}
