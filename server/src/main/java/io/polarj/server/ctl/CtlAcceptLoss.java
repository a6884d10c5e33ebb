package io.polarj.server.ctl;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.polarctrl.view.ChunkState;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.config.StartException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code polarj ctl accept-loss}: forces a chunk that has permanently lost its majority to continue
 * with its surviving replica. This is the only command that can lose acknowledged writes.
 */
@Command(
    name = "accept-loss",
    mixinStandardHelpOptions = true,
    description = {
      "Continue with the surviving replica of a chunk that has permanently lost its majority.",
      "DATA LOSS: acknowledged writes that only the lost replicas held are lost, and"
          + " the volume may be damaged. First run `ctl lost NODE` for each lost"
          + " ChunkServer, and keep its old disk offline. Afterwards check the volume"
          + " (`polarj pfs fsck`), or restore a snapshot or backup."
    })
final class CtlAcceptLoss extends CtlCommand.Base {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @Parameters(paramLabel = "CHUNK", description = "Chunk ID from `polarj ctl chunks`, such as 1.0.")
  private String chunk;

  @Option(
      names = "--yes-lose-data",
      required = true,
      description = "Confirm that acknowledged writes may be lost.")
  @SuppressWarnings("UnusedVariable") // picocli requires the option.
  private boolean yes;

  @Override
  int run(CtlClient ctrl, CtlScreen screen) {
    String path = "/v1/chunks/" + chunk + "/accept-loss";
    Supplier<JsonNode> accept =
        () -> CtlClient.JSON.createArrayNode().add(ctrl.post(path, Map.of()));
    JsonNode first = accept.get();
    if (serves(first)) {
      throw new StartException(
          "nothing was changed: chunk %s has a leader and a majority; see `polarj status`"
              .formatted(chunk));
    }
    String problem =
        "the surviving replica has not taken over yet, and cannot while a lost ChunkServer keeps its"
            + " leader in place; stop the lost ChunkServers, check `polarj status`, and retry";
    screen.watch(
        first,
        accept,
        CtlViews::chunks,
        Repeat.within(TIMEOUT, System::nanoTime, CtlAcceptLoss::serves, problem));
    return 0;
  }

  private static boolean serves(JsonNode chunks) {
    return chunks.path(0).path("leader").asInt() > 0
        && !chunks.path(0).path("state").asText().equals(ChunkState.UNAVAILABLE.name());
  }
}
