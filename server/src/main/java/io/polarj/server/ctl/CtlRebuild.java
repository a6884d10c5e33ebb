package io.polarj.server.ctl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.polarj.server.admin.CtlClient;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code polarj ctl rebuild}: replaces a replica that the operator has identified as divergent.
 * Needs no spare ChunkServer.
 */
@Command(
    name = "remake",
    aliases = "rebuild",
    mixinStandardHelpOptions = true,
    description = {
      "Delete one replica of a chunk and rebuild it from the others.",
      "Use it for divergent replicas (`ctl chunks` shows them). Refused unless all"
          + " others work and are up to date. Afterwards `ctl scrub` of the chunk's leader"
          + " compares them again. Exit code 1 if it was not done."
    })
final class CtlRebuild extends CtlCommand.Base {
  @Parameters(
      index = "0",
      paramLabel = "CHUNK",
      description = "Chunk ID from `polarj ctl chunks`, such as 1.0.")
  private String chunk;

  @Parameters(index = "1", paramLabel = "NODE", description = "The node whose replica is wrong.")
  private int node;

  @Option(
      names = "--yes",
      required = true,
      description = "Confirm the deletion. The chunk has one replica fewer during the rebuild.")
  @SuppressWarnings("UnusedVariable") // picocli requires the option.
  private boolean yes;

  @Option(names = "--no-wait", description = "Do not wait until it is done.")
  private boolean noWait;

  @Override
  int run(CtlClient ctrl, CtlScreen screen) {
    long first =
        ctrl.post("/v1/chunks/" + chunk + "/remake", Map.of("node", node)).path("id").asLong();
    JsonNode last =
        screen.watch(() -> plans(ctrl, first), CtlViews::plans, plans -> noWait || rebuilt(ctrl));
    return noWait || state(last, first).equals("DONE") ? 0 : 1;
  }

  /** Returns the plan that removes the replica and the plan that creates its replacement. */
  private JsonNode plans(CtlClient ctrl, long first) {
    ArrayNode found = CtlClient.JSON.createArrayNode();
    for (JsonNode plan : ctrl.get("/v1/plans?all=true")) {
      if (plan.path("id").asLong() >= first && plan.path("chunk").asText().equals(chunk)) {
        found.add(plan);
      }
    }
    return found;
  }

  private boolean rebuilt(CtlClient ctrl) {
    for (JsonNode found : ctrl.get("/v1/chunks")) {
      if (found.path("chunk").asText().equals(chunk)) {
        return found.path("plan").asLong() == 0 && found.path("state").asText().equals("HEALTHY");
      }
    }
    return true; // its volume was deleted
  }

  private static String state(JsonNode plans, long id) {
    for (JsonNode plan : plans) {
      if (plan.path("id").asLong() == id) {
        return plan.path("state").asText();
      }
    }
    return "";
  }
}
