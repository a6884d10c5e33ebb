package io.polarj.server.ctl;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.config.StartException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code polarj ctl scrub}: starts a scrub of a ChunkServer now, ahead of its schedule. */
@Command(
    name = "scrub",
    mixinStandardHelpOptions = true,
    description = {
      "Verify everything on a ChunkServer now, and repair what is damaged.",
      "Exit code 1 when something is still damaged at the end."
    })
final class CtlScrub extends CtlCommand.NodeCommand {
  /** Polls, one per second, after which the remaining damage is reported as not repaired. */
  private static final int MAX_POLLS_WITHOUT_REPAIR = 10;

  @Option(names = "--no-wait", description = "Do not wait until it is done.")
  private boolean noWait;

  private long passesBefore;
  private long lastRepaired = -1;
  private int pollsWithoutRepair;

  @Override
  int run(CtlClient ctrl, CtlScreen screen) {
    passesBefore = passes(ctrl.get("/v1/nodes"));
    post(ctrl, "scrub", Map.of());
    JsonNode last =
        screen.watch(
            () -> ctrl.get("/v1/nodes"),
            this::progress,
            nodes -> noWait || (ended(nodes) && repairsSettled(nodes)));
    return ended(last) && metrics(last).path("openDamage").asLong() > 0 ? 1 : 0;
  }

  private JsonNode metrics(JsonNode nodes) {
    return findNode(nodes).path("metrics");
  }

  private long passes(JsonNode nodes) {
    return metrics(nodes).path("scrubPasses").asLong();
  }

  private boolean ended(JsonNode nodes) {
    if (passes(nodes) < passesBefore) {
      throw new StartException("ChunkServer " + node + " was restarted meanwhile; scrub it again");
    }
    return passes(nodes) > passesBefore;
  }

  /** The last repairs reach the disk after the pass that found the damage has ended. */
  private boolean repairsSettled(JsonNode nodes) {
    long repaired = metrics(nodes).path("repairedSectors").asLong();
    pollsWithoutRepair = repaired == lastRepaired ? pollsWithoutRepair + 1 : 0;
    lastRepaired = repaired;
    return metrics(nodes).path("openDamage").asLong() == 0
        || pollsWithoutRepair >= MAX_POLLS_WITHOUT_REPAIR;
  }

  private String progress(JsonNode nodes) {
    JsonNode metrics = metrics(nodes);
    int percent = metrics.path("scrubPermille").asInt() / 10;
    if (!ended(nodes) && percent == 100) {
      percent = 0; // the figure is from the previous pass
    }
    return "node %d %s, %d sectors damaged since its start, %d repaired, %d to be repaired%n"
        .formatted(
            node,
            TextTable.bar(ended(nodes) ? 100 : percent),
            metrics.path("damagedSectors").asLong(),
            metrics.path("repairedSectors").asLong(),
            metrics.path("openDamage").asLong());
  }
}
