package io.polarj.server.pfs;

import io.polarj.pfs.volume.fsck.FsckReport;
import io.polarj.server.cluster.OfflineCtrl;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.VolumeCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code polarj pfs fsck}: checks a volume's file system, and repairs it if it has no writer. The
 * database volume can be repaired only while the cluster is stopped. Exit codes: 0 clean, 1 damage
 * found (and repaired, if requested), 2 unrepairable damage.
 */
@Command(
    name = "fsck",
    mixinStandardHelpOptions = true,
    description = "Verify a volume's file system; --repair needs a volume without a writer.")
final class FsckCommand implements Callable<Integer> {
  @Mixin private PfsTarget target;
  @Mixin private SnapshotOption snapshot;

  @Option(names = "--repair", description = "Repair the damage where possible.")
  private boolean repair;

  @Option(names = "--read-data", description = "Read every block of every file, too.")
  private boolean readData;

  private FsckReport report;

  @Override
  public Integer call() {
    Path data = target.dataDirectory();
    boolean running = DataDirectory.inUse(data);
    if (repair || !running) {
      target.requireWritable(snapshot);
    }
    if (!running) {
      report = offline(data);
    } else if (repair) {
      report = target.repair(readData);
    } else {
      target.device(snapshot, opened -> report = VolumeCheck.live(opened.device(), readData));
    }
    return print();
  }

  private FsckReport offline(Path data) {
    ClusterIdentity cluster = ClusterIdentity.require(data);
    try (DataDirectory directory = DataDirectory.open(data);
        OfflineCtrl offline = OfflineCtrl.start(directory.path(), cluster, Settings.read(data));
        VolumeCheck volumes = new VolumeCheck(cluster, offline.networks(), offline.loop())) {
      return volumes.offline(target.volume(), repair, readData);
    } catch (IOException e) {
      throw new StartException("fsck: " + e.getMessage(), e);
    }
  }

  private int print() {
    report.findings().forEach(finding -> System.out.println("  WRONG: " + finding));
    System.out.printf(
        "%d files, %d directories, %d of %d blocks in use, %d findings%s%n",
        report.files(),
        report.directories(),
        report.usedBlocks(),
        report.blocks(),
        report.findings().size(),
        repair && !report.clean() ? ", repaired unless noted otherwise" : "");
    return report.clean() ? 0 : report.hopeless() ? 2 : 1;
  }
}
