package io.polarj.server.ctl;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.server.admin.CtlClient;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code polarj ctl}: inspects and manages the control plane's nodes, volumes, chunks and plans.
 */
@Command(
    name = "ctl",
    mixinStandardHelpOptions = true,
    description = "Inspect and manage storage through the control plane.",
    subcommands = {
      CtlCommand.Summary.class,
      CtlCommand.Nodes.class,
      CtlCommand.Disks.class,
      CtlCommand.Volumes.class,
      CtlCommand.Chunks.class,
      CtlCommand.Plans.class,
      CtlCommand.Decommission.class,
      CtlCommand.Recommission.class,
      CtlCommand.Lost.class,
      CtlCommand.Move.class,
      CtlCommand.Cancel.class,
      CtlRecover.class,
      CtlMergeSurvivors.class,
      CtlAcceptLoss.class,
      CtlRebuild.class,
      CtlScrub.class,
      CtlVolume.class,
      CtlSnapshot.class,
      CtlStore.class,
      CtlCommand.Metrics.class
    })
public final class CtlCommand {
  /** The base of all subcommands: connects to PolarCtrl and selects the output format. */
  abstract static class Base implements Callable<Integer> {
    @Mixin CtlTarget target;

    @Override
    public Integer call() {
      try (CtlClient ctrl = target.open()) {
        return run(ctrl, new CtlScreen(System.out, target.json()));
      }
    }

    abstract int run(CtlClient ctrl, CtlScreen screen);
  }

  @Command(
      name = "summary",
      mixinStandardHelpOptions = true,
      description = "Show the health of the storage; exit code 1 when chunks are not healthy.")
  static final class Summary extends Base {
    @Option(names = "--watch", description = "Refresh until every chunk is healthy.")
    private boolean watch;

    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      JsonNode answer =
          screen.watch(() -> ctrl.get("/v1/cluster"), CtlViews::cluster, c -> !watch || healthy(c));
      return healthy(answer) ? 0 : 1;
    }

    private static boolean healthy(JsonNode cluster) {
      return cluster.path("healthy").asInt() == cluster.path("chunks").asInt()
          && cluster.path("unknownChunks").asInt() == 0;
    }
  }

  /** A listing that is printed once, or refreshed with {@code --watch}. */
  abstract static class Listing extends Base {
    @Option(names = "--watch", description = "Refresh until interrupted.")
    private boolean watch;

    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      screen.watch(() -> ctrl.get(path()), this::text, answer -> !watch);
      return 0;
    }

    abstract String path();

    abstract String text(JsonNode answer);
  }

  @Command(
      name = "nodes",
      mixinStandardHelpOptions = true,
      description = "List the ChunkServers with their state, failure domain, space and load.")
  static final class Nodes extends Listing {
    @Override
    String path() {
      return "/v1/nodes";
    }

    @Override
    String text(JsonNode answer) {
      return CtlViews.nodes(answer);
    }
  }

  @Command(
      name = "disks",
      mixinStandardHelpOptions = true,
      description =
          "List the disks with their state, latency, errors, log, damage and scrub progress.")
  static final class Disks extends Listing {
    @Override
    String path() {
      return "/v1/nodes";
    }

    @Override
    String text(JsonNode answer) {
      return CtlViews.disks(answer);
    }
  }

  @Command(
      name = "volumes",
      mixinStandardHelpOptions = true,
      description = "List the volumes with their size, health, writer and I/O.")
  static final class Volumes extends Listing {
    @Override
    String path() {
      return "/v1/volumes";
    }

    @Override
    String text(JsonNode answer) {
      return CtlViews.volumes(answer);
    }
  }

  @Command(
      name = "chunks",
      mixinStandardHelpOptions = true,
      description = "List the chunks with their health, leader, replicas and I/O.")
  static final class Chunks extends Listing {
    @Parameters(
        arity = "0..1",
        defaultValue = "",
        paramLabel = "VOLUME",
        description = "Name of a volume (default: all).")
    private String volume;

    @Override
    String path() {
      return volume.isEmpty()
          ? "/v1/chunks"
          : "/v1/chunks?volume=" + URLEncoder.encode(volume, StandardCharsets.UTF_8);
    }

    @Override
    String text(JsonNode answer) {
      return CtlViews.chunks(answer);
    }
  }

  @Command(
      name = "plans",
      mixinStandardHelpOptions = true,
      description = "List the plans to repair and move replicas, with their progress.")
  static final class Plans extends Base {
    @Option(names = "--all", description = "Include recently finished plans.")
    private boolean all;

    @Option(names = "--watch", description = "Refresh until all plans have ended.")
    private boolean watch;

    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      screen.watch(
          () -> ctrl.get(all ? "/v1/plans?all=true" : "/v1/plans"),
          CtlViews::plans,
          plans -> !watch || idle(ctrl));
      return 0;
    }

    private static boolean idle(CtlClient ctrl) {
      JsonNode cluster = ctrl.get("/v1/cluster");
      return cluster.path("openPlans").asInt() == 0
          && cluster.path("waiting").asInt() == cluster.path("stuck").asInt();
    }
  }

  /** The base of subcommands that act on one ChunkServer. */
  abstract static class NodeCommand extends Base {
    @Parameters(paramLabel = "NODE", description = "Number of the ChunkServer.")
    int node;

    JsonNode post(CtlClient ctrl, String action, Map<String, ?> body) {
      return ctrl.post("/v1/nodes/" + node + "/" + action, body);
    }

    JsonNode findNode(JsonNode nodes) {
      for (JsonNode found : nodes) {
        if (found.path("node").asInt() == node) {
          return found;
        }
      }
      return CtlClient.JSON.createObjectNode();
    }
  }

  @Command(
      name = "decommission",
      mixinStandardHelpOptions = true,
      description = "Move all replicas off a ChunkServer; it gets no new ones.")
  static final class Decommission extends NodeCommand {
    @Option(names = "--watch", description = "Wait until it is empty.")
    private boolean watch;

    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      JsonNode nodes = post(ctrl, "decommission", Map.of());
      Function<JsonNode, String> text =
          n -> progress(n) + (left(n) == 0 ? "" : CtlViews.moveBlocker(ctrl.get("/v1/cluster")));
      if (watch) {
        screen.watch(() -> ctrl.get("/v1/nodes"), text, n -> left(n) == 0);
      } else {
        screen.show(nodes, text);
      }
      return 0;
    }

    private int left(JsonNode nodes) {
      JsonNode self = findNode(nodes);
      return self.path("replicas").asInt() + self.path("leftovers").asInt();
    }

    private String progress(JsonNode nodes) {
      JsonNode self = findNode(nodes);
      int left = self.path("replicas").asInt();
      return "node "
          + node
          + " "
          + TextTable.bar(CtlViews.drained(self.path("drainTotal").asInt(), left))
          + ", "
          + left
          + " replicas left\n";
    }
  }

  @Command(
      name = "recommission",
      mixinStandardHelpOptions = true,
      description = "Return a decommissioned or lost ChunkServer to service.")
  static final class Recommission extends NodeCommand {
    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      screen.show(post(ctrl, "recommission", Map.of()), CtlViews::nodes);
      return 0;
    }
  }

  @Command(
      name = "lost",
      mixinStandardHelpOptions = true,
      description = "Declare a ChunkServer lost and rebuild its replicas elsewhere.")
  static final class Lost extends NodeCommand {
    @Option(names = "--force", description = "Proceed even if the ChunkServer is up.")
    private boolean force;

    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      screen.show(post(ctrl, "lost", Map.of("force", force)), CtlViews::nodes);
      return 0;
    }
  }

  @Command(
      name = "move",
      mixinStandardHelpOptions = true,
      description = "Move a chunk's replica from one ChunkServer to another.")
  static final class Move extends Base {
    @Parameters(
        index = "0",
        paramLabel = "CHUNK",
        description = "Chunk ID from `polarj ctl chunks`, such as 1.0.")
    private String chunk;

    @Parameters(index = "1", paramLabel = "FROM", description = "The node that has the replica.")
    private int from;

    @Parameters(
        index = "2",
        paramLabel = "TO",
        arity = "0..1",
        defaultValue = "0",
        description = "The target node (default: the best one).")
    private int to;

    @Option(names = "--watch", description = "Wait until it is moved; exit code 1 if it was not.")
    private boolean watch;

    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      JsonNode plan = ctrl.post("/v1/plans", Map.of("chunk", chunk, "from", from, "to", to));
      if (!watch) {
        screen.show(plan, p -> CtlViews.plans(CtlClient.JSON.createArrayNode().add(p)));
        return 0;
      }
      long id = plan.path("id").asLong();
      JsonNode last =
          screen.watch(
              () -> CtlClient.JSON.createArrayNode().add(find(ctrl, id)),
              CtlViews::plans,
              plans -> plans.path(0).path("endedMillis").asLong() > 0);
      return last.path(0).path("state").asText().equals("DONE") ? 0 : 1;
    }

    private static JsonNode find(CtlClient ctrl, long id) {
      for (JsonNode plan : ctrl.get("/v1/plans?all=true")) {
        if (plan.path("id").asLong() == id) {
          return plan;
        }
      }
      return CtlClient.JSON.createObjectNode().put("id", id).put("endedMillis", 1);
    }
  }

  @Command(
      name = "cancel",
      mixinStandardHelpOptions = true,
      description = "Undo a plan; possible until its new replica votes.")
  static final class Cancel extends Base {
    @Parameters(paramLabel = "PLAN", description = "Number of the plan.")
    private long plan;

    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      screen.show(
          ctrl.post("/v1/plans/" + plan + "/cancel", Map.of()),
          p -> CtlViews.plans(CtlClient.JSON.createArrayNode().add(p)));
      return 0;
    }
  }

  @Command(
      name = "metrics",
      mixinStandardHelpOptions = true,
      description = "Print the metrics in Prometheus format.")
  static final class Metrics extends Base {
    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      System.out.print(ctrl.text("/metrics"));
      System.out.flush();
      return 0;
    }
  }
}
