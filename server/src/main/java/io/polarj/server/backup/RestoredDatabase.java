package io.polarj.server.backup;

import io.polarj.backup.archive.ClusterRecord;
import io.polarj.backup.cold.StoreAccess;
import io.polarj.backup.restore.ColdRestore;
import io.polarj.backup.restore.RestorePlan;
import io.polarj.backup.restore.RestoredFiles;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.replay.LogSummary;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.disk.ByteSize;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.config.BackupKeys;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.CopyMarker;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.HostSizes;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.SecurityDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.config.TopologyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A restored database that waits in a data directory for the first {@code polarj up}. That command
 * fixes the cluster's ports and sizes, creates the volume and moves the files into it.
 */
public final class RestoredDatabase {
  /** Receives the cold objects that a backup includes, unless {@code cold.target} is set. */
  private static final String COLD_DIRECTORY = "cold";

  private static final Set<String> ALLOWED_ENTRIES =
      Set.of(
          Settings.FILE,
          SecurityDirectory.DEFAULT_NAME,
          DataDirectory.PID_FILE,
          "lock",
          "log",
          "lost+found",
          COLD_DIRECTORY,
          ClusterRecord.DIRECTORY,
          RestoredFiles.PARTIAL);

  private static final Set<String> BUNDLE_ENTRIES =
      Set.of(
          TopologyFile.FILE,
          HostSizes.FILE,
          ClusterIdentity.FILE,
          KnownDisks.DIRECTORY,
          "polarj.service",
          "install");

  private final Path data;
  private final RestoredFiles files;

  public RestoredDatabase(Path data) {
    this.data = data;
    files = new RestoredFiles(data);
  }

  /**
   * Refuses a directory that holds more than settings, an unused bundle or an interrupted restore.
   */
  public void requireUnused() throws IOException {
    if (Files.notExists(data)) {
      return;
    }
    boolean bundle = isBundle() && KnownDisks.emptyRecord(data);
    try (Stream<Path> entries = Files.list(data)) {
      if (!entries
          .map(entry -> entry.getFileName().toString())
          .allMatch(name ->
              ALLOWED_ENTRIES.contains(name) || (bundle && BUNDLE_ENTRIES.contains(name)))) {
        throw new IOException(
            data
                + " is not empty; restore into a new directory, which may hold a polarj.conf and certificates, or be an unused bundle");
      }
    }
  }

  /**
   * Whether the disk can hold the backup's files, and on a single host also the volume's copies. An
   * interrupted restore has already claimed its share.
   */
  public boolean hasSpaceForFiles(RestorePlan plan) throws IOException {
    if (files.hasPages()) {
      return true;
    }
    Path existing = data.toAbsolutePath();
    while (Files.notExists(existing)) {
      existing = existing.getParent();
    }
    int copies = 1 + (isBundle() ? 0 : Settings.read(data).copies());
    return Files.getFileStore(existing).getUsableSpace() / copies >= plan.backup().dataBytes();
  }

  /**
   * Runs the plan, or with {@code direct} saves it for the first start. Returns the end of the
   * restored log.
   */
  public LogSummary create(
      RestorePlan plan, boolean direct, boolean allowMissingCold, Consumer<String> output)
      throws IOException {
    try (DataDirectory directory = DataDirectory.open(data)) {
      requireUnused();
      directory.restrictIfDedicated();
      StoreAccess access = BackupTargets.access(Settings.read(data));
      Optional<Path> newStore = Optional.of(data.resolve(COLD_DIRECTORY)).filter(_ -> !isBundle());
      ColdRestore.Options cold = new ColdRestore.Options(access, newStore, allowMissingCold);
      RestoredFiles.Result result =
          direct ? files.prepareDirect(plan, cold, output) : files.restore(plan, cold, output);
      configureLikeSource(SourceSettings.file(plan.backup().settings(), files.sizeBytes()));
      if (access.coldTarget().isEmpty() && result.coldStore().isPresent()) {
        configureColdStore(result.coldStore().get(), output);
      }
      new ClusterRecord(data).delete();
      files.finish();
      return result.end();
    }
  }

  /** The file that gives a restore its key must not cost the cluster its sizes and binary log. */
  private void configureLikeSource(String lines) throws IOException {
    Path file = data.resolve(Settings.FILE);
    if (Files.notExists(file)) {
      PrivateFiles.write(file, lines);
    } else if (!isBundle() && Files.isWritable(file) && Settings.configuresOnlyStores(data)) {
      appendSettings(lines);
    }
  }

  private void appendSettings(String lines) throws IOException {
    Files.writeString(
        data.resolve(Settings.FILE),
        "\n" + lines,
        StandardOpenOption.APPEND,
        StandardOpenOption.SYNC);
  }

  /** Whether {@code polarj init} created the directory. Any other has no identity to ask yet. */
  private boolean isBundle() {
    return Files.exists(data.resolve(TopologyFile.FILE));
  }

  private void configureColdStore(String location, Consumer<String> output) throws IOException {
    String line =
        BackupKeys.COLD_TARGET.name()
            + " = "
            + location.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r");
    if (!isBundle()) {
      appendSettings(line + "\n");
      output.accept("added to " + Settings.FILE + ": " + line);
    } else {
      output.accept("the cold tables need this setting on every host: " + line);
    }
  }

  /** What a failed restore has left in the directory. */
  public String describeFailure() {
    if (files.unfinished()) {
      return "The restore into %s did not finish, and `polarj up` refuses that directory until one has."
          .formatted(data);
    }
    return "Nothing was restored into %s.".formatted(data)
        + (Files.notExists(data) ? " `polarj up` would start an empty database there." : "");
  }

  /** Whether files await their import. Refuses a failed restore, which would start out empty. */
  public boolean pending() {
    if (files.unfinished()) {
      throw new StartException(
          "the restore into " + data + " did not finish; run `polarj restore` again");
    }
    return files.ready();
  }

  public FileSystem open() throws IOException {
    if (files.direct()) {
      throw new IOException(
          "a direct restore has no files before its first start; run `polarj up` first");
    }
    return files.open();
  }

  /** Refuses, before a cluster exists, a volume that cannot hold the files. Returns their size. */
  public long requireFits(long volumeBytes) {
    try {
      long bytes = files.sizeBytes();
      long needed = SourceSettings.volumeBytesFor(bytes);
      if (needed > volumeBytes) {
        throw new StartException(
            "the restored database needs a volume of %s; raise volume.size in %s"
                .formatted(ByteSize.format(needed), data.resolve(Settings.FILE)));
      }
      return bytes;
    } catch (IOException e) {
      throw new StartException("cannot read the restored database: " + e, e);
    }
  }

  /** Moves the database into the storage. The next start repeats an interrupted import. */
  public void importInto(DatabaseStorage storage, Settings settings, Consumer<String> output) {
    String remedy = "check the free space, volume.size and disk.size";
    try {
      if (files.direct()) {
        remedy =
            "check the backup target and the free space, then start again, or restore into a new directory";
      }
      CopyMarker.write(storage.volume());
      files.importInto(
          storage, settings.primaryEngine(data), BackupTargets.access(settings), output);
    } catch (IOException | EngineException e) {
      throw new StartException(
          "cannot copy the restored database into the volume: " + e.getMessage() + "; " + remedy,
          e);
    }
  }
}
