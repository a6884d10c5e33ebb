package io.polarj.tools.operator;

import static io.polarj.tools.operator.Step.Theme.ALWAYS;
import static io.polarj.tools.operator.Step.Theme.VOLUMES;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.cluster.Branch;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Branches. */
@NullMarked
final class BranchSteps {
  static final List<String> NAMES = List.of("a", "b");

  static final List<Step> STEPS =
      List.of(
          Step.of(ALWAYS, 1, BranchSteps::create, "branch create --port"),
          Step.of(VOLUMES, 4, BranchSteps::create, "branch create --port"),
          Step.of(VOLUMES, 3, BranchSteps::start, "branch start --port"),
          Step.of(VOLUMES, 2, BranchSteps::delete, "branch delete --force"));

  private BranchSteps() {}

  private static int port(Site site, String name) {
    return site.address.port() + 50 + NAMES.indexOf(name);
  }

  private static void create(Estate estate, Call call) {
    create(call, estate.anyRunning(), estate.any(NAMES));
  }

  static void create(Call call, Site site, String name) {
    Branch branch = new Branch(site.data, name);
    if (call.subject(name).option("--port", port(site, name)).run(site)) {
      assertThat(site.volumes).doesNotContainKey(branch.volume());
      site.volumes.put(branch.volume(), new Volume(branch.volume(), site.database.content));
      int snapshot = site.describe(branch.volume()).path("parentSnapshot").asInt();
      site.database.snapshots.put(snapshot, site.snapshotOf(site.database));
      site.branchSnapshots.put(snapshot, name);
    } else {
      releaseSnapshots(site, name);
    }
  }

  /** A branch whose node has ended must start again. */
  private static void start(Estate estate, Call call) {
    Site site = estate.anyRunning();
    Branch branch = estate.any(site.branches().stream().filter(each -> !each.running()).toList());
    if (estate.oneIn(2)) {
      call.option("--port", port(site, branch.name()));
    }
    call.subject(branch.name()).require(site);
  }

  private static void delete(Estate estate, Call call) {
    Site site = estate.anyRunning();
    Branch branch = estate.any(Branch.list(site.data));
    boolean running = branch.running();
    if (call.subject(branch.name()).flag("--force", estate.oneIn(4)).run(site)) {
      site.volumes.remove(branch.volume());
      releaseSnapshots(site, branch.name());
    } else {
      assertThat(branch.running()).as("the branch runs after a refusal").isEqualTo(running);
    }
  }

  /** The snapshot of a branch goes with it, unless another volume reads it. */
  private static void releaseSnapshots(Site site, String name) {
    List<Integer> present =
        site.snapshots(site.database.name).stream()
            .map(each -> each.path("number").asInt())
            .toList();
    site.database
        .snapshots
        .keySet()
        .removeIf(
            number -> name.equals(site.branchSnapshots.get(number)) && !present.contains(number));
  }

  /**
   * Ends the node if the volume is a branch's, which makes the volume available to other writers.
   */
  static void unmount(Site site, Volume volume) {
    Branch.ofVolume(site.data, volume.name)
        .filter(Branch::running)
        .ifPresent(branch -> {
          System.out.println("$ %s: the node of branch %s ends".formatted(site, branch.name()));
          site.launcher.kill(branch);
        });
  }
}
