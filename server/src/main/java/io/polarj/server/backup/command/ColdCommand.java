package io.polarj.server.backup.command;

import io.polarj.backup.ColdPrune;
import io.polarj.backup.ColdTarget;
import io.polarj.backup.ColdUsers;
import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.error.EngineException;
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.command.DataOption;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.Path;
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
    void run(ObjectStore store, ClusterIdentity identity) throws IOException;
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
          "Delete the cold objects that no table, backup, snapshot, branch or other cluster refers to.")
  void prune(@Mixin DataOption data) {
    run(
        data.path(),
        (store, identity) -> {
          ColdSite site = new ColdSite(data.path(), identity, new ColdUsers(store));
          ColdPrune.Result result =
              new ColdPrune(store, identity.asColdUser(data.path()), site).run();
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
  void forget(@Mixin DataOption data, @ArgGroup(multiplicity = "1") Forgotten forgotten) {
    run(
        data.path(),
        (store, identity) -> {
          ColdUsers users = new ColdUsers(store);
          String own = identity.asColdUser(data.path()).id();
          if (forgotten.cluster != null) {
            forgetCluster(users, forgotten.cluster, own);
          } else {
            forgetTarget(users, forgotten.target, own, Settings.read(data.path()));
          }
        });
  }

  private static void forgetCluster(ColdUsers users, String id, String own) throws IOException {
    if (id.equals(own)) {
      throw new StartException(id + " is this cluster; run the command on one that remains");
    }
    if (!id.matches("[0-9a-f]{16}") || !users.forgetCluster(id, own)) {
      throw new StartException(
          "the cold store has no cluster '" + id + "'; `polarj cold prune` shows the IDs");
    }
    System.out.println("forgot cluster " + id + "; this cluster now protects its backups");
  }

  private static void forgetTarget(ColdUsers users, String target, String own, Settings settings)
      throws IOException {
    String location = BackupTargets.location(target, settings);
    if (!users.forgetTarget(own, location)) {
      throw new StartException(
          "%s is not among this cluster's backup targets: %s"
              .formatted(location, users.targets(own)));
    }
    System.out.println("forgot the backups in " + location);
  }

  private static void run(Path data, Action action) {
    ClusterIdentity identity = RemoteCtrl.running(data);
    try (ColdTarget target =
        Settings.read(data)
            .coldTarget(data)
            .orElseThrow(() -> new StartException("the setting cold.target is empty"))) {
      if (!target.exists()) {
        throw new StartException(
            target.objects().location() + " has no cold data; check cold.target and its mount");
      }
      action.run(target.objects(), identity);
    } catch (IOException | EngineException e) {
      throw new StartException(e.getMessage(), e);
    }
  }
}
