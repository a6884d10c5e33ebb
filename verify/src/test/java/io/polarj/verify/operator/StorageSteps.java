package io.polarj.verify.operator;

import static io.polarj.verify.operator.Step.Theme.STORAGE;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.platform.disk.Directories;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** ChunkServers, chunk replicas and PolarCtrl's state. No disk is lost, so no data may be. */
@NullMarked
final class StorageSteps {
  static final List<Step> STEPS =
      List.of(
          Step.of(
              STORAGE,
              2,
              StorageSteps::takeOutOfService,
              "ctl decommission",
              "POST /v1/nodes/N/decommission"),
          Step.of(
              STORAGE, 2, StorageSteps::declareLost, "ctl lost --force", "POST /v1/nodes/N/lost"),
          Step.of(
              STORAGE,
              3,
              StorageSteps::onAnyNode,
              "ctl recommission",
              "POST /v1/nodes/N/recommission"),
          Step.of(STORAGE, 1, StorageSteps::scrub, "ctl scrub --no-wait", "POST /v1/nodes/N/scrub"),
          Step.of(STORAGE, 3, StorageSteps::move, "ctl move --watch", "POST /v1/plans"),
          Step.of(STORAGE, 2, StorageSteps::cancel, "ctl cancel", "POST /v1/plans/N/cancel"),
          Step.of(
              STORAGE,
              3,
              StorageSteps::remake,
              "ctl remake --yes --no-wait",
              "POST /v1/chunks/ID/remake",
              "POST /v1/chunks/ID/rebuild"),
          Step.of(
              STORAGE,
              1,
              StorageSteps::acceptLoss,
              "ctl accept-loss --yes-lose-data",
              "POST /v1/chunks/ID/accept-loss"),
          Step.of(
              STORAGE,
              1,
              (estate, call) -> call.run(estate.anyRunning()),
              "ctl merge-survivors",
              "POST /v1/merge-survivors"),
          Step.of(STORAGE, 2, StorageSteps::recoverLostState, "ctl recover --yes"),
          Step.of(
              STORAGE,
              1,
              StorageSteps::recoverKnownVolume,
              "ctl recover --yes --name --incomplete",
              "POST /v1/recovery"),
          Step.of(
              STORAGE,
              1,
              StorageSteps::forgetKnownVolume,
              "ctl recover --yes --forget",
              "POST /v1/recovery/ID/forget"),
          Step.of(STORAGE, 1, StorageSteps::growDisks, "disk grow --size --node"));

  private StorageSteps() {}

  private static int anyNode(Estate estate) {
    return 1 + estate.below(estate.variant.chunkServers());
  }

  private static void onAnyNode(Estate estate, Call call) {
    call.subject(anyNode(estate)).run(estate.anyRunning());
  }

  private static void scrub(Estate estate, Call call) {
    onAnyNode(estate, call.flag("--no-wait", true));
  }

  private static void declareLost(Estate estate, Call call) {
    boolean force = !estate.oneIn(4);
    takeOutOfService(estate, call.flag("--force", force).field("force", force));
  }

  /** Only a spare node stays out of service, because new volumes would wait for the others. */
  private static void takeOutOfService(Estate estate, Call call) {
    Site site = estate.anyRunning();
    int node = anyNode(estate);
    call.subject(node).run(site);
    if (site.list("/v1/nodes").stream()
            .filter(each -> each.path("admin").asText().equals("IN_SERVICE"))
            .count()
        < 3) {
      call.then("POST /v1/nodes/N/recommission").subject(node).require(site);
    }
    awaitPlans(site);
  }

  private static void awaitPlans(Site site) {
    Site.await(
        "the plans of " + site,
        () -> {
          JsonNode cluster = site.admin().get("/v1/cluster");
          return cluster.path("openPlans").asInt() == 0
              && cluster.path("waiting").equals(cluster.path("stuck"));
        });
  }

  private static boolean startMove(Estate estate, Call call, Site site) {
    JsonNode chunk = estate.any(site.list("/v1/chunks"));
    return call.argument("chunk", chunk.path("chunk").asText())
        .argument("from", anyReplica(estate, chunk))
        .run(site);
  }

  private static int anyReplica(Estate estate, JsonNode chunk) {
    return estate.any(chunk.path("replicas").valueStream().toList()).path("node").asInt();
  }

  /** The following steps mostly run during the move. */
  private static void move(Estate estate, Call call) {
    startMove(estate, call.flag("--watch", estate.oneIn(4)), estate.anyRunning());
  }

  private static void cancel(Estate estate, Call call) {
    Site site = estate.anyRunning();
    startMove(estate, call.then("POST /v1/plans"), site);
    call.subject(
            estate
                .any(site.list("/v1/plans?all=true").reversed().stream().limit(1).toList())
                .path("id"))
        .run(site);
  }

  private static void remake(Estate estate, Call call) {
    Site site = estate.anyRunning();
    JsonNode chunk = estate.any(site.list("/v1/chunks"));
    call.subject(chunk.path("chunk").asText())
        .argument("node", anyReplica(estate, chunk))
        .flag("--yes", true)
        .flag("--no-wait", true)
        .run(site);
    if (estate.oneIn(2)) {
      awaitPlans(site);
    }
  }

  private static void acceptLoss(Estate estate, Call call) {
    Site site = estate.anyRunning();
    call.subject(estate.any(site.list("/v1/chunks")).path("chunk").asText())
        .flag("--yes-lose-data", true)
        .run(site);
  }

  /** The manual's procedure for the loss of PolarCtrl's database. */
  private static void recoverLostState(Estate estate, Call call)
      throws IOException, InterruptedException {
    Site site = estate.anyRunning();
    awaitPlans(site);
    // Recovery cannot tell the rest of a deleted volume from a damaged one, and would ask.
    Step.require(site.admin().get("/v1/cluster").path("leftovers").asInt() == 0);
    call.then("down").record(site.data, site::stop);
    System.out.println("$ rm -r " + site + "/polarctrl");
    Directories.delete(site.data.resolve("polarctrl"));
    call.flag("--yes", true).require(site);
    ClusterSteps.start(estate, call, site);
  }

  private static long anyVolumeId(Estate estate, Site site) {
    return estate.any(site.list("/v1/volumes")).path("id").asLong();
  }

  private static void recoverKnownVolume(Estate estate, Call call) {
    Site site = estate.anyRunning();
    long id = anyVolumeId(estate, site);
    call.flag("--yes", true)
        .field("apply", true)
        .option("--name", id + "=other")
        .field("names", Map.of(id, "other"))
        .option("--incomplete", id)
        .field("incomplete", List.of(id))
        .run(site);
  }

  private static void forgetKnownVolume(Estate estate, Call call) {
    Site site = estate.anyRunning();
    long id = anyVolumeId(estate, site);
    (call.is("ctl recover") ? call.flag("--yes", true).option("--forget", id) : call.subject(id))
        .run(site);
  }

  /** The size may be below the present one. */
  private static void growDisks(Estate estate, Call call) {
    if (estate.oneIn(2)) {
      call.option("--node", anyNode(estate));
    }
    call.option("--size", estate.any(List.of("512M", "2G", "3G"))).run(estate.anyRunning());
  }
}
