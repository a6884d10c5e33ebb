package io.polarj.verify.operator;

import static io.polarj.verify.operator.Step.Theme.FILES;
import static io.polarj.verify.operator.Step.Theme.VOLUMES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Volumes, snapshots and clones. */
@NullMarked
final class VolumeSteps {
  static final long CHUNK_BYTES = 64 << 20;

  /** Commands give the last two names to volumes of their own. */
  private static final List<String> NAMES = List.of("x", "y", "z", "branch-b", "check-2");

  /** Branches label their snapshots in the same way. */
  private static final List<String> LABELS = List.of("manual", "branch-a", "branch-b");

  static final List<Step> STEPS =
      List.of(
          Step.of(
              FILES,
              1,
              VolumeSteps::create,
              "ctl volume create --size --chunk-size --replicas --no-wait",
              "POST /v1/volumes"),
          Step.of(
              FILES,
              2,
              VolumeSteps::grow,
              "ctl volume grow --no-wait",
              "POST /v1/volumes/NAME/grow",
              "pfs growfs --volume"),
          Step.of(
              VOLUMES,
              2,
              VolumeSteps::delete,
              "ctl volume delete --yes --force --no-wait",
              "POST /v1/volumes/NAME/delete"),
          Step.of(
              VOLUMES,
              8,
              VolumeSteps::detach,
              "ctl volume detach --no-wait",
              "POST /v1/volumes/NAME/detach"),
          Step.of(
              VOLUMES,
              5,
              VolumeSteps::snapshot,
              "ctl snapshot create --name --no-wait",
              "POST /v1/volumes/NAME/snapshots",
              "pfs snapshot --volume --name"),
          Step.of(
              VOLUMES,
              8,
              VolumeSteps::deleteSnapshot,
              "ctl snapshot delete --no-wait",
              "POST /v1/volumes/NAME/snapshots/N/delete"),
          Step.of(
              VOLUMES,
              3,
              VolumeSteps::restore,
              "ctl snapshot restore --no-wait",
              "POST /v1/volumes/NAME/snapshots/N/restore"),
          Step.of(
              VOLUMES,
              4,
              VolumeSteps::cloneSnapshot,
              "ctl snapshot clone --no-wait",
              "POST /v1/volumes/NAME/snapshots/N/clone",
              "pfs clone --volume --snapshot"));

  private VolumeSteps() {}

  /** The name may be in use. */
  static String anyName(Estate estate) {
    return estate.any(NAMES);
  }

  /** A command that waits polls only once a second. */
  private static Call mostlyWithoutWaiting(Estate estate, Call call) {
    return call.flag("--no-wait", !estate.oneIn(8));
  }

  private static Volume withSnapshot(Estate estate, Site site) {
    return estate.any(
        site.volumes.values().stream().filter(volume -> !volume.snapshots.isEmpty()).toList());
  }

  /** Creating a volume that exists already must not change it. */
  private static void create(Estate estate, Call call) {
    Site site = estate.anyRunning();
    String name = anyName(estate);
    mostlyWithoutWaiting(estate, call)
        .argument("name", name)
        .option("--size", CHUNK_BYTES)
        .field("sizeBytes", CHUNK_BYTES)
        .option("--chunk-size", CHUNK_BYTES)
        .field("chunkBytes", CHUNK_BYTES)
        .option("--replicas", 3)
        .field("replicas", 3);
    if (call.run(site)) {
      site.volumes.putIfAbsent(name, new Volume(name, Content.NONE));
      site.settle(name);
    }
  }

  private static void grow(Estate estate, Call call) {
    Site site = estate.anyRunning();
    Volume volume = estate.any(site.volumes.values());
    if (call.is("pfs growfs")) {
      call.option("--volume", volume.name);
    } else {
      mostlyWithoutWaiting(estate, call).subject(volume.name);
    }
    call.argument("sizeBytes", CHUNK_BYTES * (1 + estate.below(3))).run(site);
    site.settle(volume.name);
  }

  /** Without force, a volume that a node serves must stay. */
  private static void delete(Estate estate, Call call) throws IOException {
    Site site = estate.anyRunning();
    Volume volume = estate.any(site.volumes.values());
    Step.require(volume != site.database || estate.oneIn(4));
    boolean force = volume != site.database && estate.oneIn(2);
    if (force) {
      InstanceSteps.unmount(call, site, volume);
    }
    boolean served = site.served().containsKey(volume);
    if (mostlyWithoutWaiting(estate, call)
        .subject(volume.name)
        .flag("--yes", true)
        .flag("--force", force)
        .field("force", force)
        .run(site)) {
      assertThat(served).as("a node served the deleted volume").isFalse();
      assertThat(site.hasInstance(volume.name)).as("an instance had the volume").isFalse();
      site.volumes.remove(volume.name);
    }
  }

  private static void detach(Estate estate, Call call) {
    Site site = estate.anyRunning();
    String name =
        estate.any(
            site.list("/v1/volumes").stream()
                .filter(volume -> !volume.path("parent").asText().isEmpty())
                .map(volume -> volume.path("name").asText())
                .toList());
    // A detach continues in the background, and through restarts.
    if (call.subject(name).flag("--no-wait", true).run(site) && !estate.oneIn(5)) {
      Site.await(
          "the detach of " + name, () -> site.describe(name).path("parent").asText().isEmpty());
    }
  }

  private static void snapshot(Estate estate, Call call) {
    Site site = estate.anyRunning();
    Volume volume = estate.any(site.volumes.values());
    if (call.is("pfs snapshot")) {
      call.option("--volume", volume.name);
    } else {
      mostlyWithoutWaiting(estate, call).subject(volume.name);
    }
    String label = estate.any(LABELS);
    if (call.option("--name", label).field("name", label).run(site)) {
      site.settle(volume.name);
      volume.snapshots.put(
          site.snapshots(volume.name).getLast().path("number").asInt(), site.snapshotOf(volume));
    }
  }

  private static void deleteSnapshot(Estate estate, Call call) {
    Site site = estate.anyRunning();
    Volume volume = withSnapshot(estate, site);
    int number = estate.any(volume.snapshots.keySet());
    if (mostlyWithoutWaiting(estate, call).subject(volume.name).subject(number).run(site)) {
      volume.snapshots.remove(number);
      site.settle(volume.name);
    }
  }

  private static void restore(Estate estate, Call call) throws IOException {
    Site site = estate.anyRunning();
    Volume volume = withSnapshot(estate, site);
    Map.Entry<Integer, Content> snapshot = estate.any(volume.snapshots.entrySet());
    Step.require(volume != site.database || estate.oneIn(4));
    if (!estate.oneIn(4)) {
      InstanceSteps.unmount(call, site, volume);
    }
    if (mostlyWithoutWaiting(estate, call)
        .subject(volume.name)
        .subject(snapshot.getKey())
        .run(site)) {
      assertThat(site.served()).as("the volumes that a node serves").doesNotContainKey(volume);
      assertThat(site.hasInstance(volume.name)).as("an instance has the volume").isFalse();
      volume.content = snapshot.getValue();
      site.settle(volume.name);
    }
  }

  private static void cloneSnapshot(Estate estate, Call call) {
    Site site = estate.anyRunning();
    Volume volume = withSnapshot(estate, site);
    Map.Entry<Integer, Content> snapshot = estate.any(volume.snapshots.entrySet());
    String name = anyName(estate);
    if (call.is("pfs clone")) {
      call.option("--volume", volume.name).option("--snapshot", snapshot.getKey());
    } else {
      mostlyWithoutWaiting(estate, call).subject(volume.name).subject(snapshot.getKey());
    }
    if (call.argument("name", name).run(site)) {
      // Repeating a clone is accepted, and must leave what has been written to it.
      site.volumes.putIfAbsent(name, new Volume(name, snapshot.getValue()));
      site.settle(name);
    }
  }
}
