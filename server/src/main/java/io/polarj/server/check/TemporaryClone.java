package io.polarj.server.check;

import io.polarj.polarctrl.view.SnapshotView;
import io.polarj.server.admin.VolumeAdmin;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A writable clone of a running cluster's volume, deleted with its snapshot when the command ends.
 * The next one on the same host deletes those of a command that was killed.
 */
final class TemporaryClone implements AutoCloseable {
  private static final String LABEL = SnapshotView.TEMPORARY + "check by process ";
  private static final Pattern OWNER = Pattern.compile(LABEL + "(\\d{1,18}) on (.*)");

  private final VolumeAdmin admin;
  private final String host;
  private final String label;
  private final Thread onInterrupt = new Thread(this::deleteOwn, "check-cleanup");

  TemporaryClone(Path data) throws IOException {
    host = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    label = LABEL + ProcessHandle.current().pid() + " on " + host;
    admin = new VolumeAdmin(data);
    Runtime.getRuntime().addShutdownHook(onInterrupt);
  }

  /** Returns the clone's name. */
  String create() {
    delete(this::abandoned);
    int snapshot = admin.takeSnapshot(label).number();
    admin.cloneSnapshot(snapshot, volume(snapshot));
    return volume(snapshot);
  }

  private static String volume(int snapshot) {
    return "check-" + snapshot;
  }

  private boolean abandoned(String other) {
    Matcher owner = OWNER.matcher(other);
    return owner.matches()
        && owner.group(2).equals(host)
        && ProcessHandle.of(Long.parseLong(owner.group(1))).isEmpty();
  }

  private synchronized void delete(Predicate<String> labels) {
    for (SnapshotView snapshot : admin.snapshots()) {
      if (labels.test(snapshot.name()) && !snapshot.clones().isEmpty()) {
        admin.deleteVolume(volume(snapshot.number()));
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
  public void close() {
    if (onInterrupt.getState() == Thread.State.NEW) {
      Runtime.getRuntime().removeShutdownHook(onInterrupt);
      try (admin) {
        deleteOwn();
      }
    }
  }
}
