package io.polarj.server.backup.command;

import io.polarj.backup.archive.ClusterRecord;
import io.polarj.backup.archive.Reach;
import io.polarj.backup.restore.RestorePlan;
import io.polarj.backup.restore.RestorePoint;
import io.polarj.engine.replay.LogSummary;
import io.polarj.server.backup.RestoredDatabase;
import io.polarj.server.config.ConfigurationException;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code polarj restore}. */
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    description = "Prepare a new cluster in --data from a backup and its archived redo.")
public final class RestoreCommand implements Runnable {
  @Mixin private TargetOptions target;

  @Option(
      names = "--until",
      paramLabel = "TIME|LSN",
      description =
          "The last point to include: an LSN, a time (local unless it has an offset), or latest (default).")
  private String until;

  @Option(
      names = "--backup",
      paramLabel = "ID",
      description =
          "The backup to start from. On its own, restores that backup without the archive.")
  private String backup;

  @Option(
      names = "--timeline",
      paramLabel = "ID",
      description = "The history to follow, if a restored cluster has written to the same target.")
  private String timeline;

  @Option(
      names = "--allow-missing-cold",
      description =
          "Finish although cold objects are damaged or missing. Reading their rows then fails.")
  private boolean allowMissingCold;

  @Option(
      names = "--direct",
      negatable = true,
      description =
          "Keep no local copy: the first `polarj up` reads the target and writes straight into the volume (default: only if the copy does not fit).")
  private Boolean direct;

  @Override
  public void run() {
    RestoredDatabase database = new RestoredDatabase(target.data());
    try {
      restore(database);
    } catch (StartException e) {
      throw e instanceof ConfigurationException
          ? e
          : new StartException(e.getMessage() + "\n" + database.describeFailure(), e);
    }
  }

  private void restore(RestoredDatabase database) {
    RestorePoint point = until == null ? new RestorePoint.Latest() : parse(until);
    target.run(repository -> {
      database.requireUnused();
      Reach reach = Reach.read(repository, new ClusterRecord(target.data()), System.out::println);
      boolean backupAlone = backup != null && until == null && timeline == null;
      RestorePlan plan =
          backupAlone
              ? RestorePlan.of(reach.inventory(), backup)
              : RestorePlan.of(
                  reach.inventory(),
                  point,
                  Optional.ofNullable(backup),
                  Optional.ofNullable(timeline));
      List<String> ending =
          backupAlone || !(point instanceof RestorePoint.Latest)
              ? List.of()
              : describeEnd(reach, plan);
      System.out.println("restoring backup " + plan.backup().id());
      boolean deferred = direct != null ? direct : !database.hasSpaceForFiles(plan);
      LogSummary end = database.create(plan, deferred, allowMissingCold, System.out::println);
      System.out.println(
          (deferred ? "prepared a direct restore to LSN " : "restored to LSN ")
              + end.endLsn()
              + (end.commitMillis() == 0
                  ? ""
                  : "; the last commit is from " + Instant.ofEpochMilli(end.commitMillis())));
      ending.forEach(System.out::println);
      plan.notes().forEach(System.out::println);
      Stream.concat(reach.inventory().damageAndLosses().stream(), reach.shortfalls().stream())
          .forEach(finding -> System.out.println("warning: " + finding));
      if (deferred) {
        System.out.printf(
            "The first start reads and verifies the pages in %s. Keep this backup until then.%n",
            repository.location());
      }
      System.out.printf(
          "A backup omits the passwords, TLS and archive settings of polarj.conf. Review %s,%nthen run `polarj up --data %s`.%n",
          target.data().resolve(Settings.FILE), target.data());
    });
  }

  /** For a restore of the latest state. Refuses a target that is known to lack that state. */
  private List<String> describeEnd(Reach reach, RestorePlan plan) throws IOException {
    if (!reach.shortfalls().isEmpty()) {
      throw new IOException(
          "%s. Complete the target, or accept the loss with --until %d"
              .formatted(String.join("; ", reach.shortfalls()), plan.stopLsn()));
    }
    List<String> lines = new ArrayList<>(reach.describe(plan.head()));
    if (timeline == null && reach.inventory().leaves().size() > 1) {
      lines.add(
          "warning: the target has several histories, and timeline %s was active last; see `polarj backup list`, and choose another with --timeline"
              .formatted(plan.head().name()));
    }
    return lines;
  }

  private static RestorePoint parse(String until) {
    try {
      return RestorePoint.parse(until, ZoneId.systemDefault());
    } catch (IllegalArgumentException e) {
      throw new StartException(e.getMessage(), e);
    }
  }
}
