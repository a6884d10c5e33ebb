package io.polarj.server.ctl;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.polarctrl.view.StoreView;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.admin.StorageAdmin;
import io.polarj.server.config.StartException;
import io.polarj.server.health.CtrlFindings;
import io.polarj.server.health.Finding;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code polarj ctl store}: the store of PolarCtrl's state, and its members. */
@Command(
    name = "store",
    mixinStandardHelpOptions = true,
    description = "Show PolarCtrl's store and its members; exit code 1 when it is not healthy.",
    subcommands = {CtlStore.Add.class, CtlStore.Remove.class, CtlStore.Migrate.class})
final class CtlStore extends CtlCommand.Base {
  private static final String PATH = StorageAdmin.STORE_PATH;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @Override
  int run(CtlClient ctrl, CtlScreen screen) {
    JsonNode answer = ctrl.get(PATH);
    screen.show(answer, CtlStore::text);
    return problem(view(answer)).isEmpty() ? 0 : 1;
  }

  private static StoreView view(JsonNode answer) {
    return CtlClient.JSON.convertValue(answer, StoreView.class);
  }

  private static String problem(StoreView store) {
    return CtrlFindings.ofStore(store).map(Finding::problem).orElse("");
  }

  private static String text(JsonNode answer) {
    StoreView store = view(answer);
    String problem = problem(store).isEmpty() ? "" : problem(store) + "\n";
    if (store.kind() == StoreView.Kind.DATABASE) {
      return "PolarCtrl's state is in an SQL database (ctrl.database, or H2)\n" + problem;
    }
    TextTable table = new TextTable("host", "member", "state", "applied", "note");
    for (StoreView.Instance instance : store.instances()) {
      table.row(
          instance.host(),
          instance.member() ? "yes" : "no",
          instance.state(),
          instance.appliedIndex() < 0 ? "-" : instance.appliedIndex(),
          instance.message());
    }
    return "PolarCtrl's state is in the built-in store\n" + table + problem;
  }

  /** A change of the members. */
  abstract static class Change extends CtlCommand.Base {
    @Parameters(paramLabel = "HOST", description = "Its name in the topology.")
    private String host;

    int post(CtlClient ctrl, CtlScreen screen, String operation) {
      ctrl.post(PATH + "/" + operation, Map.of("host", host));
      screen.show(awaitBuiltIn(ctrl), CtlStore::text);
      return 0;
    }
  }

  /** Adds a member. */
  @Command(
      name = "add",
      mixinStandardHelpOptions = true,
      description = "Make a running host with the role polarctrl a member of the built-in store.")
  static final class Add extends Change {
    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      return post(ctrl, screen, "add");
    }
  }

  /** Removes a member. */
  @Command(
      name = "remove",
      mixinStandardHelpOptions = true,
      description = "Remove a host, running or lost, from the built-in store.")
  static final class Remove extends Change {
    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      return post(ctrl, screen, "remove");
    }
  }

  /** Leaves the SQL database. */
  @Command(
      name = "migrate",
      mixinStandardHelpOptions = true,
      description = "Move the state of a running cluster from its database to the built-in store.")
  static final class Migrate extends CtlCommand.Base {
    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      ctrl.post(PATH + "/migrate", Map.of(), TIMEOUT);
      screen.show(
          awaitBuiltIn(ctrl),
          answer -> text(answer) + "remove ctrl.database from the topology, if it is set\n");
      return 0;
    }
  }

  /** A change may be followed by a takeover. */
  private static JsonNode awaitBuiltIn(CtlClient ctrl) {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    return Repeat.until(
        () -> ctrl.get(PATH),
        answer -> {
          StoreView store = view(answer);
          boolean serving = store.active() && store.kind() == StoreView.Kind.BUILT_IN;
          if (!serving && System.nanoTime() - deadline > 0) {
            throw new StartException(
                "the change was made, but no instance is active after %d s; see `polarj ctl store`"
                    .formatted(TIMEOUT.toSeconds()));
          }
          return serving;
        });
  }
}
