package io.polarj.server.ctl;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.server.admin.CtlClient;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code polarj ctl snapshot}: takes, lists, deletes, restores and clones snapshots of volumes. */
@Command(
    name = "snapshot",
    mixinStandardHelpOptions = true,
    description = "Create, list, delete, restore and clone snapshots of volumes.",
    subcommands = {
      CtlSnapshot.Create.class,
      CtlSnapshot.Show.class,
      CtlSnapshot.Delete.class,
      CtlSnapshot.Restore.class,
      CtlSnapshot.Clone.class
    })
final class CtlSnapshot {
  /** Something about a volume's snapshots. */
  abstract static class OfSnapshots extends CtlVolume.OfVolume {
    @Override
    String path() {
      return super.path() + "/snapshots";
    }

    /** Shows the snapshots until that one is in the state, or listed no more when that is empty. */
    void await(CtlClient ctrl, CtlScreen screen, int number, String state) {
      screen.watch(
          () -> ctrl.get(path()),
          CtlViews::snapshots,
          snapshots -> noWait || state(snapshots, number).equals(state));
    }

    private static String state(JsonNode snapshots, int number) {
      for (JsonNode snapshot : snapshots) {
        if (snapshot.path("number").asInt() == number) {
          return snapshot.path("state").asText();
        }
      }
      return "";
    }
  }

  /** Something about one snapshot. */
  abstract static class OfSnapshot extends OfSnapshots {
    @Parameters(index = "1", paramLabel = "NUMBER", description = "Number of the snapshot.")
    int number;

    JsonNode order(CtlClient ctrl, String what, Map<String, ?> body) {
      return ctrl.post(path() + "/" + number + "/" + what, body);
    }
  }

  /** Takes one. */
  @Command(
      name = "create",
      mixinStandardHelpOptions = true,
      description = "Take a crash-consistent snapshot without pausing the writer.")
  static final class Create extends OfSnapshots {
    @Option(names = "--name", defaultValue = "", description = "A label for the snapshot.")
    private String name;

    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      int number = ctrl.post(path(), Map.of("name", name)).path("number").asInt();
      await(ctrl, screen, number, "READY");
      return 0;
    }
  }

  /** Lists them. */
  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "The snapshots of a volume.")
  static final class Show extends OfSnapshots {
    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      screen.show(ctrl.get(path()), CtlViews::snapshots);
      return 0;
    }
  }

  /** Deletes one. */
  @Command(
      name = "delete",
      mixinStandardHelpOptions = true,
      description = "Delete a snapshot that no clone reads; its space is free soon after.")
  static final class Delete extends OfSnapshot {
    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      order(ctrl, "delete", Map.of());
      await(ctrl, screen, number, "");
      return 0;
    }
  }

  /** Goes back to one. */
  @Command(
      name = "restore",
      mixinStandardHelpOptions = true,
      description =
          "Replace a volume's contents with a snapshot. It must not be mounted read-write.")
  static final class Restore extends OfSnapshot {
    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      order(ctrl, "restore", Map.of());
      await(ctrl, screen, number, "READY");
      return 0;
    }
  }

  /** Makes a volume of one. */
  @Command(
      name = "clone",
      mixinStandardHelpOptions = true,
      description = "Create a copy-on-write volume from a snapshot.")
  static final class Clone extends OfSnapshot {
    @Parameters(index = "2", paramLabel = "NAME", description = "Name of the new volume.")
    private String name;

    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      order(ctrl, "clone", Map.of("name", name));
      screen.watch(
          () -> find(ctrl, name),
          CtlViews::volumes,
          found ->
              noWait
                  || found.path(0).path("sizeBytes").asLong()
                      == found.path(0).path("targetBytes").asLong());
      return 0;
    }
  }
}
