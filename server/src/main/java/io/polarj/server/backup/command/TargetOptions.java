package io.polarj.server.backup.command;

import io.polarj.backup.cold.StoreAccess;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.error.EngineException;
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.command.DataOption;
import io.polarj.server.command.DatabaseOption;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The backup target, and the data directory whose settings give access to it. */
abstract class TargetOptions {
  /** The target of an instance's backups. */
  static final class OfDatabase extends TargetOptions {
    @Mixin private DatabaseOption data;

    @Override
    Path data() {
      return data.path();
    }
  }

  /** The target from which a new cluster is restored. */
  static final class OfNewCluster extends TargetOptions {
    @Mixin private DataOption data;

    @Override
    Path data() {
      return data.path();
    }
  }

  @Option(
      names = {"--to", "--from"},
      paramLabel = "TARGET",
      description =
          "A directory or s3://BUCKET/PREFIX (default: the setting backup.target or backup.archive).")
  private String target;

  interface Action {
    void run(Repository repository) throws IOException;
  }

  abstract Path data();

  StoreAccess access() {
    return BackupTargets.access(Settings.read(data()));
  }

  void run(Action action) {
    Settings settings = Settings.read(data());
    String location = target != null ? target : BackupTargets.defaultTarget(settings);
    if (location.isEmpty()) {
      throw new StartException(
          "name the backup target with --to or --from, or give --data a cluster that sets"
              + " backup.target or backup.archive");
    }
    try (ObjectStore store = BackupTargets.open(location, settings)) {
      action.run(new Repository(store));
    } catch (FileSystemException e) {
      throw new StartException("cannot access a file: " + e, e);
    } catch (IOException | EngineException e) {
      throw new StartException(e.getMessage(), e);
    }
  }
}
