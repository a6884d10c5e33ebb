package io.polarj.server.backup.command;

import io.polarj.backup.cold.ColdAdmin;
import io.polarj.backup.cold.ColdMember;
import io.polarj.backup.cold.ColdPrune;
import io.polarj.backup.cold.ColdTarget;
import io.polarj.backup.cold.ColdUsers;
import io.polarj.backup.repository.KnownStores;
import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.error.EngineException;
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.backup.ColdFamily;
import io.polarj.server.command.DatabaseOption;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.BackupKeys;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.standby.SiteClient;
import io.polarj.server.standby.StandbyVerb;
import io.polarj.server.standby.StoresReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code polarj cold}. */
@Command(
    name = "cold",
    mixinStandardHelpOptions = true,
    description = "Free the space of dropped and rewritten tables in the cold store.")
public final class ColdCommand {
  private interface Action {
    void run(ColdMember member, Settings settings, List<ColdUsers.Cluster> standbys)
        throws IOException;
  }

  static final class Forgotten {
    @Option(
        names = "--cluster",
        paramLabel = "ID",
        description = "A cluster that has been deleted.")
    String cluster;

    @Option(
        names = "--target",
        paramLabel = "TARGET",
        description = "A backup target of this cluster whose backups will not be restored.")
    String target;
  }

  @Command(
      name = "prune",
      mixinStandardHelpOptions = true,
      description =
          "Delete the cold objects that no table, backup, volume, snapshot, branch or other cluster refers to.")
  void prune(@Mixin DatabaseOption data) {
    run(
        data.path(),
        (member, settings, standbys) -> {
          ColdPrune.Result result;
          try (ClusterVolumes volumes = new ClusterVolumes(data.path(), settings)) {
            result =
                admin(member, settings)
                    .prune(
                        new ColdSite(data.path(), volumes),
                        BackupTargets.configuredLocations(settings),
                        standbys);
          }
          System.out.println("deleted " + result.deleted() + " unused objects");
          result
              .kept()
              .forEach((holder, count) -> System.out.println("kept " + count + " for " + holder));
        });
  }

  @Command(
      name = "forget",
      mixinStandardHelpOptions = true,
      description = "Stop keeping cold objects for a cluster or a backup target that is gone.")
  void forget(@Mixin DatabaseOption data, @ArgGroup(multiplicity = "1") Forgotten forgotten) {
    run(
        data.path(),
        (member, settings, _) -> {
          if (forgotten.cluster != null) {
            if (!forgotten.cluster.equals(member.cluster().id())) {
              ColdFamily.requireGone(
                  InstanceDirectory.poolOf(data.path()), forgotten.cluster, settings);
            }
            admin(member, settings).forgetCluster(forgotten.cluster);
            System.out.println(
                "forgot cluster " + forgotten.cluster + "; this cluster now protects its backups");
          } else {
            String location = ObjectStore.locationOf(forgotten.target);
            admin(member, settings).forgetTarget(location);
            System.out.println("forgot the backups in " + location);
          }
        });
  }

  @Command(
      name = "init",
      mixinStandardHelpOptions = true,
      description =
          "Accept a cold store that was emptied or replaced on purpose. Lost objects stay lost.")
  void init(@Mixin DatabaseOption data) {
    run(
        data.path(),
        (member, settings, _) -> {
          member.init();
          System.out.println(
              "the cluster now uses the cold store in " + settings.get(BackupKeys.COLD_TARGET));
        });
  }

  private static ColdAdmin admin(ColdMember member, Settings settings) {
    return new ColdAdmin(member, location -> BackupTargets.open(location, settings));
  }

  private static void run(Path data, Action action) {
    ClusterIdentity identity = RemoteCtrl.running(data);
    if (identity.instance().isClone()) {
      ColdFamily.of(InstanceDirectory.poolOf(data), identity.instance().family())
          .requireOldest(identity.volume());
    }
    Settings settings = Settings.read(data);
    try (ColdTarget target =
        settings
            .coldTarget()
            .orElseThrow(() -> new StartException("the setting cold.target is empty"))) {
      StoresReport report = report(data);
      KnownStores known =
          new RemoteStores(
              data,
              report.stores(),
              error -> {
                throw error;
              });
      action.run(
          new ColdMember(target, identity.asColdUser(data), known), settings, report.standbys());
    } catch (IOException | EngineException e) {
      throw new StartException(e.getMessage(), e);
    }
  }

  private static StoresReport report(Path data) throws IOException {
    try (SiteClient writer = SiteClient.local(data)) {
      return StoresReport.fromBytes(writer.send(StandbyVerb.STORES));
    } catch (IOException e) {
      throw new IOException(
          "this command needs a running primary of release 0.4 or later: " + e.getMessage(), e);
    }
  }
}
