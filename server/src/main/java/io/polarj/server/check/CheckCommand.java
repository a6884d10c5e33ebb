package io.polarj.server.check;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.KeyVersions;
import io.polarj.engine.schema.TableDef;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.volume.fsck.FsckReport;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.polarctrl.state.Operator;
import io.polarj.polarctrl.view.VolumeView;
import io.polarj.server.backup.RestoredDatabase;
import io.polarj.server.cluster.OfflineCtrl;
import io.polarj.server.cluster.OfflineEngine;
import io.polarj.server.command.DatabaseOption;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import io.polarj.server.role.PolarCtrlRole;
import io.polarj.server.role.VolumeCheck;
import io.polarj.sql.value.geometry.CellGrids;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.store.DiskCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code polarj check}: walks everything a stopped cluster has on its disks: each ChunkServer's
 * superblock, log, maps and block checksums; then, with storage running, the volume's metadata,
 * every page, every tree and every index of the database, and the files of the other volumes. A
 * cluster that crashed is recovered on the way, as its next start would do.
 *
 * <p>On a running cluster it checks the database in a clone of a snapshot instead. The ChunkServers
 * scrub their disks themselves meanwhile.
 */
@Command(
    name = "check",
    mixinStandardHelpOptions = true,
    description = "Check a stopped cluster, or a snapshot of a running one; exit code 1 on damage.")
public final class CheckCommand implements Callable<Integer> {
  private static final int LISTED_CHUNKS = 10;

  @Mixin private DatabaseOption data;

  @Option(
      names = "--volume",
      paramLabel = "NAME",
      description = "Check only this volume (default: all).")
  private String volume;

  private final Map<ChunkId, Integer> copies = new HashMap<>();
  private String checked = "disks, volume, pages, trees and indexes hold";

  @Override
  public Integer call() {
    Path path = data.path();
    ClusterIdentity cluster = ClusterIdentity.read(path);
    if (new RestoredDatabase(path).pending()) {
      return checkRestored(path);
    }
    if (cluster == null) {
      throw new StartException("there is no cluster in " + path);
    }
    if (!cluster.instance().isDefault()) {
      return checkRunning(path, RemoteCtrl.running(path));
    }
    if (DataDirectory.inUse(path)) {
      return checkRunning(path, cluster);
    }
    try (DataDirectory directory = DataDirectory.open(path)) {
      Settings settings = Settings.read(path);
      int wrong = 0;
      for (LocalDisks.Result disk : new LocalDisks(directory.path(), cluster, settings).check()) {
        wrong += printDisk(disk);
      }
      if (cluster.hosts().offlineRefusal().isPresent()) {
        System.out.println(
            wrong == 0
                ? "this host's disks are valid; to check the database, start the hosts and repeat"
                : wrong + " findings");
        return wrong == 0 ? 0 : 1;
      }
      List<VolumeView> volumes = volumes(path, cluster, settings);
      wrong += print(missingCopies(volumes));
      if (volume == null || volume.equals(ClusterIdentity.VOLUME)) {
        System.out.println("opening the database");
        wrong +=
            print(
                OfflineEngine.check(
                    path,
                    cluster,
                    settings,
                    () ->
                        checked =
                            "disks, volume, redo and pages hold; a standby's trees are not checked",
                    CheckCommand::listOutdatedIndexes));
      }
      Stream<String> wanted =
          volume == null ? volumes.stream().map(VolumeView::name) : Stream.of(volume);
      if (!wanted.allMatch(ClusterIdentity.VOLUME::equals)) {
        wrong += checkFiles(path, cluster, settings);
      }
      System.out.println(wrong == 0 ? "all is well: " + checked : wrong + " findings");
      return wrong == 0 ? 0 : 1;
    }
  }

  private int checkRunning(Path path, ClusterIdentity cluster) {
    if (volume != null && !volume.equals(cluster.volume())) {
      throw new StartException(
          "while the cluster runs, check that volume with `polarj pfs fsck --volume "
              + volume
              + "`");
    }
    Settings settings = Settings.read(path);
    Networks networks = Networks.separate(cluster, settings);
    try (TemporaryClone clone = new TemporaryClone(path, cluster.hosts().self().name());
        ThreadLoop loop = ThreadLoop.start("check");
        VolumeCheck files = new VolumeCheck(cluster, networks, loop)) {
      String name = clone.create();
      System.out.printf(
          "checking a snapshot of %s, in volume %s%n",
          cluster.instance().isDefault() ? "the running database" : "instance " + cluster.volume(),
          name);
      int wrong = print(files.offline(name, false, false).findings());
      wrong +=
          print(
              OfflineEngine.checkClone(
                  path,
                  cluster.onVolume(name),
                  settings,
                  networks,
                  CheckCommand::listOutdatedIndexes));
      System.out.println(
          wrong == 0
              ? "all is well: the snapshot's volume, pages, trees and indexes are valid"
              : wrong + " findings");
      return wrong == 0 ? 0 : 1;
    } catch (IOException e) {
      throw new StartException("checking a snapshot: " + e.getMessage(), e);
    }
  }

  private static List<VolumeView> volumes(Path path, ClusterIdentity cluster, Settings settings) {
    try (PolarCtrlRole ctrl =
        PolarCtrlRole.startOffline(path, cluster, settings, Networks.together(cluster, settings))) {
      return ctrl.ask(Operator::volumes);
    }
  }

  /** Compares the copies on the disks with the volumes that PolarCtrl knows. */
  private List<String> missingCopies(List<VolumeView> volumes) {
    List<String> findings = new ArrayList<>();
    for (VolumeView each : volumes) {
      List<String> chunks =
          LongStream.range(0, Math.ceilDiv(each.sizeBytes(), each.chunkBytes()))
              .mapToObj(index -> new ChunkId(each.id(), (int) index))
              .filter(chunk -> copies.getOrDefault(chunk, 0) < each.replicas())
              .map(chunk -> chunk + " has " + copies.getOrDefault(chunk, 0))
              .toList();
      if (!chunks.isEmpty() && (volume == null || volume.equals(each.name()))) {
        findings.add(
            "volume %s: %d chunks have fewer than %d copies (%s); start the cluster to rebuild them"
                .formatted(
                    each.name(),
                    chunks.size(),
                    each.replicas(),
                    String.join(", ", chunks.subList(0, Math.min(chunks.size(), LISTED_CHUNKS)))));
      }
    }
    return findings;
  }

  /** Checks a restored database before its first start, when it has no disks or volume yet. */
  private static int checkRestored(Path path) {
    try (DataDirectory _ = DataDirectory.open(path);
        FileSystem files = new RestoredDatabase(path).open();
        PrimaryEngine engine =
            StoredDatabase.open(files, Settings.read(path).primaryEngine(path))) {
      engine.diagnostics().awaitRollbackOfLosers();
      int wrong = print(OfflineEngine.findings(engine));
      System.out.println(
          wrong == 0
              ? "all is well: the restored pages, trees and indexes are valid"
              : wrong + " findings");
      return wrong == 0 ? 0 : 1;
    } catch (IOException e) {
      throw new StartException("checking the restored database: " + e.getMessage(), e);
    }
  }

  /** Checks the file systems of all volumes except the database's. */
  private int checkFiles(Path path, ClusterIdentity cluster, Settings settings) {
    int wrong = 0;
    try (OfflineCtrl offline = OfflineCtrl.start(path, cluster, settings);
        VolumeCheck volumes = new VolumeCheck(cluster, offline.networks(), offline.loop())) {
      for (String name : volume == null ? volumes.volumes() : List.of(volume)) {
        if (!name.equals(ClusterIdentity.VOLUME)) {
          FsckReport report = volumes.offline(name, false, true);
          System.out.printf("volume %s: %d files%n", name, report.files());
          wrong += print(report.findings());
        }
      }
      return wrong;
    } catch (IOException e) {
      throw new StartException("checking volumes: " + e.getMessage(), e);
    }
  }

  /** Outdated indexes are valid, so they do not affect the exit code. */
  private static void listOutdatedIndexes(Catalog catalog) {
    for (String schema : catalog.schemas()) {
      for (TableDef table : catalog.tables(schema)) {
        String name =
            "`" + schema.replace("`", "``") + "`.`" + table.name().replace("`", "``") + "`";
        for (IndexDef index : KeyVersions.outdatedIndexes(table)) {
          System.out.printf(
              "  NOTE: index %s of %s.%s has key version 1; rebuild it with ALTER TABLE %s FORCE%n",
              index.name(), schema, table.name(), name);
        }
        for (IndexDef index : CellGrids.emptyIndexes(table)) {
          System.out.printf(
              "  NOTE: SPATIAL index %s of %s.%s is empty and unused; at format level 0.5, rebuild it with ALTER TABLE %s FORCE%n",
              index.name(), schema, table.name(), name);
        }
      }
    }
  }

  private static int print(List<?> findings) {
    findings.forEach(finding -> System.out.println("  WRONG: " + finding));
    return findings.size();
  }

  private int printDisk(LocalDisks.Result disk) {
    DiskCheck.Report report = disk.report();
    if (report == null) {
      System.out.println("chunkserver " + disk.node() + ": WRONG: " + disk.error());
      return 1;
    }
    System.out.printf(
        "chunkserver %d: %d chunk replicas, %d log entries, %d blocks, %d sectors checked%n",
        disk.node(), report.replicas(), report.logEntries(), report.blocks(), report.sectors());
    report.copies().forEach(chunk -> copies.merge(chunk, 1, Integer::sum));
    return print(report.findings());
  }
}
