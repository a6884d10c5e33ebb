package io.polarj.server.backup.command;

import io.polarj.backup.archive.ClusterRecord;
import io.polarj.backup.restore.RestorePlan;
import io.polarj.engine.replay.LogSummary;
import io.polarj.server.backup.RestoredDatabase;
import io.polarj.server.config.ConfigurationException;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code polarj restore}. */
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    description = "Prepare a new cluster in --data from a backup and its archived redo.")
public final class RestoreCommand implements Runnable {
  @Mixin private TargetOptions.OfNewCluster target;
  @Mixin private RestoreOptions options;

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
    var _ = options.point(); // A mistyped time is reported before any problem of the target.
    target.run(repository -> {
      database.requireUnused();
      RestoreOptions.Choice choice = options.choose(repository, new ClusterRecord(target.data()));
      RestorePlan plan = choice.plan();
      System.out.println("restoring backup " + plan.backup().id());
      boolean deferred = direct != null ? direct : !database.hasSpaceForFiles(plan);
      LogSummary end =
          database.create(plan, deferred, options.allowMissingCold(), System.out::println);
      System.out.println(
          (deferred ? "prepared a direct restore to LSN " : "restored to LSN ")
              + end.endLsn()
              + (end.commitMillis() == 0
                  ? ""
                  : "; the last commit is from " + Instant.ofEpochMilli(end.commitMillis())));
      choice.remarks().forEach(System.out::println);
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
}
