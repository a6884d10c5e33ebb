package io.polarj.server.instance;

import io.polarj.backup.repository.Repository;
import io.polarj.backup.restore.ColdRestore;
import io.polarj.backup.restore.RestorePlan;
import io.polarj.backup.restore.RestoredFiles;
import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.error.EngineException;
import io.polarj.platform.disk.ByteSize;
import io.polarj.platform.disk.Directories;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.backup.SourceSettings;
import io.polarj.server.backup.TargetUsers;
import io.polarj.server.backup.command.RestoreOptions;
import io.polarj.server.config.BackupKeys;
import io.polarj.server.config.CopyMarker;
import io.polarj.server.config.InstanceSettings;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.config.VolumeKeys;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Restores a backup as a new instance. The pages go from the target straight into the volume. */
@NullMarked
record InstanceRestore(InstanceAdmin admin, String target, RestoreOptions options) {
  InstanceRecord run(String name, InstanceSpec spec) {
    try (ObjectStore store = BackupTargets.open(target, admin.settings())) {
      RestoreOptions.Choice choice =
          options.choose(
              new Repository(store), TargetUsers.recordOf(admin.data(), store.location()));
      Path scratch = Files.createTempDirectory("polarj-restore");
      try (Closeable _ = () -> Directories.delete(scratch)) {
        InstanceRecord record = restore(name, spec, choice.plan(), new RestoredFiles(scratch));
        choice.remarks().forEach(System.out::println);
        return record;
      }
    } catch (IOException | EngineException e) {
      throw new StartException("cannot restore from " + target + ": " + e.getMessage(), e);
    }
  }

  private InstanceRecord restore(
      String name, InstanceSpec spec, RestorePlan plan, RestoredFiles files) throws IOException {
    InstanceCreation creation = new InstanceCreation(admin);
    Settings given = admin.settings().forInstance(creation.onNewVolume(name, spec));
    System.out.println("restoring backup " + plan.backup().id());
    RestoredFiles.Result result =
        files.prepareDirect(
            plan,
            new ColdRestore.Options(
                BackupTargets.access(given), Optional.empty(), options.allowMissingCold()),
            System.out::println);
    files.finish();

    Map<String, String> own =
        likeSource(plan.backup().settings(), files.sizeBytes(), given.chunkBytes());
    result.coldStore().ifPresent(location -> own.put(BackupKeys.COLD_TARGET.name(), location));
    own.putAll(spec.settings());
    return creation.create(
        creation.onNewVolume(name, spec.withSettings(own)),
        (volume, settings) -> {
          CopyMarker.write(volume.fileSystem());
          files.importInto(
              volume.storage(settings),
              settings.primaryEngine(admin.data()),
              BackupTargets.access(settings),
              System.out::println);
          System.out.println("restored to LSN " + result.end().endLsn());
        });
  }

  /** The source's settings, with a volume that holds the files in whole chunks of this pool. */
  private static Map<String, String> likeSource(
      Map<String, String> source, long fileBytes, long chunkBytes) {
    Map<String, String> own = new TreeMap<>(source);
    own.keySet().removeIf(key -> !InstanceSettings.isOwn(key));
    String size = VolumeKeys.VOLUME_SIZE.name();
    String limit = VolumeKeys.VOLUME_SIZE_MAX.name();
    long needed =
        Math.max(
            ByteSize.parse(own.getOrDefault(size, "0")), SourceSettings.volumeBytesFor(fileBytes));
    long bytes = Math.ceilDiv(needed, chunkBytes) * chunkBytes;
    own.put(size, (bytes >> 20) + "M");
    if (ByteSize.parse(own.getOrDefault(limit, "0")) < bytes) {
      own.put(limit, "0");
    }
    return own;
  }
}
