package io.polarj.server.admin;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.polarj.polarctrl.view.ChunkState;
import io.polarj.polarctrl.view.ChunkView;
import io.polarj.polarctrl.view.NodeView;
import io.polarj.polarctrl.view.ReplicaView;
import io.polarj.polarctrl.view.SnapshotView;
import io.polarj.polarctrl.view.VolumeView;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.StartException;
import io.polarj.storage.protocol.GroupTerm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Blocking snapshot and clone operations, mostly on the database's volume, through the admin API.
 */
public final class VolumeAdmin implements AutoCloseable {
  private static final String VOLUMES = "/v1/volumes";
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** Longer than ChunkServers need to report to a PolarCtrl that has just started. */
  private static final Duration BLOCKED_LIMIT = Duration.ofSeconds(5);

  private static final Pattern TRANSIENT =
      Pattern.compile("try again|is still growing|is being moved");
  private static final long POLL_NANOS = 50_000_000L;

  /** A volume's JSON also has the earlier names of some fields. */
  private static final ObjectMapper LENIENT =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  private final CtlClient ctrl;
  private final String database;
  private final String snapshotsPath;

  public VolumeAdmin(Path data) {
    ctrl = CtlClient.local(data);
    database = ClusterIdentity.require(data).volume();
    snapshotsPath = CtlClient.volumePath(database) + "/snapshots";
  }

  public List<SnapshotView> snapshots() {
    return List.of(CtlClient.JSON.convertValue(ctrl.get(snapshotsPath), SnapshotView[].class));
  }

  /**
   * All volumes. Refuses while the ChunkServers have chunks of one that PolarCtrl does not know.
   */
  public List<VolumeView> allVolumes() {
    int unknown = ctrl.get("/v1/cluster").path("unknownChunks").asInt();
    if (unknown > 0) {
      throw new StartException(
          unknown
              + " chunks belong to no known volume; recover or forget them with `polarj ctl recover`");
    }
    return List.of(LENIENT.convertValue(ctrl.get(VOLUMES), VolumeView[].class));
  }

  /** The snapshots of any volume, once its creation and its snapshot operations have ended. */
  public List<SnapshotView> settledSnapshots(String name) {
    AtomicReference<List<SnapshotView>> last = new AtomicReference<>(List.of());
    await(
        "the current operation on volume " + name,
        name,
        () -> {
          JsonNode volume = volume(name);
          last.set(
              ctrl.find(CtlClient.volumePath(name) + "/snapshots")
                  .map(found -> List.of(CtlClient.JSON.convertValue(found, SnapshotView[].class)))
                  .orElse(List.of()));
          return (volume.isMissingNode() || volume.path("sizeBytes").asLong() > 0)
              && last.get().stream().allMatch(snapshot -> snapshot.state().equals("READY"));
        });
    return last.get();
  }

  /** Whether every chunk has a leader, and all its replicas have caught up. */
  public boolean fullyReplicated() {
    return chunks()
        .allMatch(chunk ->
            chunk.state() == ChunkState.HEALTHY
                && chunk.leader() != 0
                && chunk.replicas().stream().allMatch(ReplicaView::caughtUp));
  }

  /** Whether a chunk has ever continued with an accepted loss, or has no leader to report that. */
  public boolean mayHaveLostWrites() {
    return chunks().anyMatch(chunk -> chunk.leader() == 0 || GroupTerm.losses(chunk.term()) > 0);
  }

  private Stream<ChunkView> chunks() {
    JsonNode chunks = ctrl.get("/v1/chunks?volume=" + database);
    return Stream.of(CtlClient.JSON.convertValue(chunks, ChunkView[].class));
  }

  /** A snapshot that was begun without a majority could not be deleted again. */
  public void awaitMajority() {
    await("taking a snapshot", () -> health(database).blockage().isEmpty());
  }

  /** Takes a snapshot and waits until it can be read. */
  public SnapshotView takeSnapshot(String label) {
    awaitMajority();
    SnapshotView taken =
        CtlClient.JSON.convertValue(
            change(snapshotsPath, Map.of("name", label)), SnapshotView.class);
    await("taking a snapshot", this::idle);
    return taken;
  }

  /** Deletes the snapshots with a matching label that have no clone. */
  public void deleteSnapshots(Predicate<String> label) {
    deleteSnapshotsIf(snapshot -> label.test(snapshot.name()));
  }

  /** Deletes the matching snapshots that have no clone. */
  public synchronized void deleteSnapshotsIf(Predicate<SnapshotView> unwanted) {
    for (SnapshotView snapshot : snapshots()) {
      if (unwanted.test(snapshot)
          && snapshot.clones().isEmpty()
          && !snapshot.state().equals("DELETING")) {
        change(snapshotsPath + "/" + snapshot.number() + "/delete", Map.of());
        await("deleting a snapshot", this::idle);
      }
    }
  }

  /** PolarCtrl refuses a snapshot operation during another one, a growth or a move. */
  private JsonNode change(String path, Map<String, String> body) {
    long deadline = System.nanoTime() + LIMIT.toNanos();
    while (true) {
      await("an earlier snapshot operation", this::idle);
      try {
        return ctrl.post(path, body);
      } catch (StartException e) {
        if (!TRANSIENT.matcher(e.getMessage()).find() || System.nanoTime() - deadline > 0) {
          throw e;
        }
        LockSupport.parkNanos(POLL_NANOS);
      }
    }
  }

  private boolean idle() {
    return snapshots().stream().allMatch(snapshot -> snapshot.state().equals("READY"));
  }

  public void cloneSnapshot(int number, String name) {
    try {
      change(snapshotsPath + "/" + number + "/clone", Map.of("name", name));
    } catch (StartException e) {
      requireSnapshot(number);
      throw e;
    }
    await(
        "creating volume " + name,
        name,
        () -> {
          JsonNode volume = volume(name);
          return volume.path("sizeBytes").equals(volume.path("targetBytes"));
        });
  }

  /** Explains the failure of a command whose snapshot has been deleted. */
  public void requireSnapshot(int number) {
    if (snapshots().stream()
        .noneMatch(each -> each.number() == number && !each.state().equals("DELETING"))) {
      throw new StartException(
          "snapshot %d was deleted, which PolarCtrl does when full disks block writes%s; check `polarj status`, free space and run the command again"
              .formatted(number, health(database).faults()));
    }
  }

  /** A warning line if a ChunkServer is down or its disk is not healthy. */
  public Optional<String> degradation() {
    return Optional.of(health(database).faults())
        .filter(faults -> !faults.isEmpty())
        .map(faults -> "warning: the storage is degraded" + faults + "; see `polarj status`");
  }

  public boolean hasClone(int snapshot) {
    return snapshots().stream()
        .anyMatch(each -> each.number() == snapshot && !each.clones().isEmpty());
  }

  private JsonNode volume(String name) {
    return ctrl.get(VOLUMES)
        .valueStream()
        .filter(volume -> volume.path("name").asText().equals(name))
        .findAny()
        .orElse(MissingNode.getInstance());
  }

  public List<String> volumeNames() {
    return ctrl.get(VOLUMES).valueStream().map(volume -> volume.path("name").asText()).toList();
  }

  /** The names of the volumes that read a snapshot of that one. */
  public List<String> clonesOf(String name) {
    return ctrl.get(VOLUMES)
        .valueStream()
        .filter(volume -> volume.path("parent").asText().equals(name))
        .map(volume -> volume.path("name").asText())
        .toList();
  }

  public boolean hasVolume(String name) {
    return !volume(name).isMissingNode();
  }

  /** Deletes the volume if it exists, even if a writer's lease has not expired yet. */
  public void deleteVolume(String name) {
    if (hasVolume(name)) {
      ctrl.post(VOLUMES + "/" + name + "/delete", Map.of("force", true));
    }
  }

  private StorageHealth health(String volume) {
    return new StorageHealth(
        volume(database).path("unavailable").asInt(),
        volume(volume).path("delayReason").asText(),
        List.of(CtlClient.JSON.convertValue(ctrl.get("/v1/nodes"), NodeView[].class)));
  }

  private void await(String operation, BooleanSupplier done) {
    await(operation, database, done);
  }

  /** Gives up early if the operation on that volume needs an operator to make progress. */
  public void await(String operation, String volume, BooleanSupplier done) {
    long start = System.nanoTime();
    long unblocked = start;
    while (!done.getAsBoolean()) {
      StorageHealth health = health(volume);
      Optional<String> blockage = health.blockage();
      long now = System.nanoTime();
      if (blockage.isEmpty()) {
        unblocked = now;
      } else if (now - unblocked > BLOCKED_LIMIT.toNanos()) {
        throw new StartException(operation + " is not possible: " + blockage.get());
      }
      if (now - start > LIMIT.toNanos()) {
        throw new StartException(
            "%s did not finish within %d s%s; check the storage with `polarj ctl chunks`"
                .formatted(operation, LIMIT.toSeconds(), health.faults()));
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  @Override
  public void close() {
    ctrl.close();
  }
}
