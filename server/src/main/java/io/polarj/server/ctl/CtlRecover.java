package io.polarj.server.ctl;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.polarctrl.state.Operator;
import io.polarj.polarctrl.view.RecoveryView;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.cluster.OfflineCtrl;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code polarj ctl recover}: rebuilds PolarCtrl's database from the ChunkServers' reports. Also
 * works on a stopped cluster, which cannot start without that database.
 */
@Command(
    name = "recover",
    mixinStandardHelpOptions = true,
    description =
        "Rebuild volumes that PolarCtrl's database does not know from the ChunkServers' reports."
            + " Without --yes it only shows what could be rebuilt. With it, it exits with 1 if"
            + " there is nothing to rebuild.")
final class CtlRecover implements Callable<Integer> {
  private static final int OFFLINE_SECONDS = 60;
  @Mixin private CtlTarget target;

  @Option(names = "--yes", description = "Apply the recovery.")
  private boolean yes;

  @Option(
      names = "--name",
      paramLabel = "ID=NAME",
      description = "Name for a volume whose replicas store none.")
  private Map<Long, String> names = new TreeMap<>();

  @Option(
      names = "--incomplete",
      paramLabel = "ID",
      description =
          "Recover this volume despite unavailable chunks. It cannot be written until"
              + " their ChunkServers return or their loss is accepted.")
  private Set<Long> incomplete = new TreeSet<>();

  @Option(
      names = "--forget",
      paramLabel = "ID",
      description = "Permanently delete the remains of this volume instead.")
  private Long forgotten;

  @Override
  public Integer call() {
    CtlScreen screen = new CtlScreen(System.out, target.json());
    boolean running = target.remote() || DataDirectory.inUse(target.data());
    JsonNode result = running ? online() : offline();
    screen.show(result, CtlViews::recovery);
    if (!result.path("problems").isEmpty()) {
      return 1;
    }
    if (yes && forgotten == null && result.path("volumes").isEmpty()) {
      throw new StartException(
          "nothing was rebuilt; if a volume is missing, start its ChunkServers and repeat the command");
    }
    return 0;
  }

  private JsonNode online() {
    Map<String, String> given = new LinkedHashMap<>();
    names.forEach((id, name) -> given.put(String.valueOf(id), name));
    try (CtlClient ctrl = target.open()) {
      if (forgotten != null && yes) {
        return ctrl.post("/v1/recovery/" + forgotten + "/forget", Map.of());
      }
      return ctrl.post(
          "/v1/recovery",
          Map.of("apply", yes && forgotten == null, "names", given, "incomplete", incomplete));
    }
  }

  private JsonNode offline() {
    ClusterIdentity cluster = ClusterIdentity.require(target.data());
    Settings settings = Settings.read(target.data());
    try (DataDirectory directory = DataDirectory.open(target.data());
        OfflineCtrl offline = OfflineCtrl.start(directory.path(), cluster, settings)) {
      RecoveryView found = awaitPreview(offline, cluster.chunkServers());
      return CtlClient.JSON.valueToTree(yes ? offline.ask(this::applyRecovery) : found);
    }
  }

  private RecoveryView applyRecovery(Operator operator) {
    return forgotten == null
        ? operator.recover(true, names, incomplete)
        : operator.forget(forgotten);
  }

  /** Returns the recovery preview once all ChunkServers have reported, or after the timeout. */
  private RecoveryView awaitPreview(OfflineCtrl offline, int chunkServers) {
    AtomicInteger polls = new AtomicInteger();
    return Repeat.until(
        () -> offline.ask(operator -> operator.recover(false, names, incomplete)),
        found ->
            polls.incrementAndGet() > OFFLINE_SECONDS
                || (found.problems().isEmpty()
                    && offline.ask(operator -> operator.nodes().size()) == chunkServers));
  }
}
