package io.polarj.server.ctl;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.config.StartException;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code polarj ctl merge-survivors}: recovers every chunk that has lost half of its replicas. */
@Command(
    name = "merge-survivors",
    mixinStandardHelpOptions = true,
    description = {
      "Continue with the survivors of chunks that have lost half of their copies, such as three of six.",
      "Their logs are merged, and no acknowledged write is lost. The missing copies are abandoned.",
      "Exits with 1 if there is nothing to merge."
    })
final class CtlMergeSurvivors extends CtlCommand.Base {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String PATH = "/v1/merge-survivors";

  @Override
  int run(CtlClient ctrl, CtlScreen screen) {
    JsonNode first = ctrl.post(PATH, Map.of());
    if (first.isEmpty()) {
      throw new StartException(
          "nothing was merged: PolarCtrl knows no chunk without a majority. It notices a loss"
              + " after 5 s; see `polarj status`");
    }
    String problem =
        "some chunks are not merged yet; check that the survivors reach each other and that the"
            + " lost ChunkServers are stopped, and retry";
    screen.watch(
        first,
        () -> ctrl.post(PATH, Map.of()),
        CtlMergeSurvivors::progress,
        Repeat.within(TIMEOUT, System::nanoTime, JsonNode::isEmpty, problem));
    return 0;
  }

  private static String progress(JsonNode pending) {
    return pending.isEmpty()
        ? "every chunk has a leader\n"
        : "waiting for " + pending.size() + " chunks to elect a leader\n";
  }
}
