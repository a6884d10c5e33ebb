package io.polarj.server.check;

import io.polarj.polarctrl.view.SnapshotView;
import io.polarj.server.admin.SnapshotOwner;
import io.polarj.server.admin.VolumeAdmin;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Instance;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A writable clone of a running cluster's volume, deleted with its snapshot when the command ends.
 * The next one on the same host deletes those of a command that was killed.
 */
final class TemporaryClone implements AutoCloseable {
  private static final String LABEL = SnapshotView.TEMPORARY + "check";

  private final VolumeAdmin admin;
  private final SnapshotOwner owner;
  private final String label;
  private final Instance instance;
  private final Thread onInterrupt = new Thread(this::deleteOwn, "check-cleanup");

  TemporaryClone(Path data, String host) throws IOException {
    instance = ClusterIdentity.require(data).instance();
    admin = new VolumeAdmin(data);
    owner = new SnapshotOwner(data, host);
    label = owner.label(LABEL);
    Runtime.getRuntime().addShutdownHook(onInterrupt);
  }

  /** Returns the clone's name. */
  String create() {
    delete(other -> other.startsWith(LABEL) && owner.isAbandoned(other));
    int snapshot = admin.takeSnapshot(label).number();
    String volume = prefix(snapshot);
    while (admin.hasVolume(volume)) {
      volume += "_";
    }
    admin.cloneSnapshot(snapshot, volume);
    admin.degradation().ifPresent(System.err::println);
    return volume;
  }

  /** Each volume numbers its own snapshots, and instances can be checked concurrently. */
  private String prefix(int snapshot) {
    return "check-" + snapshot + (instance.isDefault() ? "" : "-" + instance.tag());
  }

  private synchronized void delete(Predicate<String> labels) {
    for (SnapshotView snapshot : admin.snapshots()) {
      if (labels.test(snapshot.name())) {
        Pattern.compile("'(" + prefix(snapshot.number()) + "_*)'")
            .matcher(snapshot.clones())
            .results()
            .forEach(clone -> admin.deleteVolume(clone.group(1)));
      }
    }
    admin.deleteSnapshots(labels);
  }

  private void deleteOwn() {
    try {
      delete(label::equals);
    } catch (StartException e) {
      System.err.println(
          "warning: the snapshot and its clone remain until the next check: " + e.getMessage());
    }
  }

  @Override
  public void close() throws IOException {
    if (onInterrupt.getState() == Thread.State.NEW) {
      Runtime.getRuntime().removeShutdownHook(onInterrupt);
      try (admin;
          owner) {
        deleteOwn();
      }
    }
  }
}
