package io.polarj.server.ctl;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.server.admin.CtlClient;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code polarj ctl snapshot}: creates, lists, deletes, restores and clones volume snapshots. */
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
  /** The base of subcommands that act on a volume's snapshots. */
  abstract static class VolumeSnapshotsCommand extends CtlVolume.VolumeCommand {
    @Override
    String path() {
      return super.path() + "/snapshots";
    }

    /**
     * Lists the snapshots until the given one reaches {@code state}. An empty state means deleted.
     */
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

  /** The base of subcommands that act on one snapshot. */
  abstract static class SnapshotCommand extends VolumeSnapshotsCommand {
    @Parameters(index = "1", paramLabel = "NUMBER", description = "Number of the snapshot.")
    int number;

    JsonNode post(CtlClient ctrl, String action, Map<String, ?> body) {
      return ctrl.post(path() + "/" + number + "/" + action, body);
    }
  }

  @Command(
      name = "create",
      mixinStandardHelpOptions = true,
      description = "Take a crash-consistent snapshot without pausing the writer.")
  static final class Create extends VolumeSnapshotsCommand {
    @Option(
        names = "--name",
        defaultValue = "",
        paramLabel = "NAME",
        description = "A label for the snapshot.")
    private String name;

    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      int number = ctrl.post(path(), Map.of("name", name)).path("number").asInt();
      await(ctrl, screen, number, "READY");
      return 0;
    }
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "List the snapshots of a volume.")
  static final class Show extends CtlVolume.NamesVolume {
    /** Earlier releases accepted it. */
    @Option(names = "--no-wait", hidden = true)
    private boolean noWait;

    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      if (noWait) {
        System.err.println(
            "ctl snapshot list: --no-wait has no effect, because a list never waits");
      }
      screen.show(ctrl.get(path() + "/snapshots"), CtlViews::snapshots);
      return 0;
    }
  }

  @Command(
      name = "delete",
      mixinStandardHelpOptions = true,
      description = "Delete a snapshot that no clone reads; its space is free soon after.")
  static final class Delete extends SnapshotCommand {
    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      post(ctrl, "delete", Map.of());
      await(ctrl, screen, number, "");
      return 0;
    }
  }

  @Command(
      name = "restore",
      mixinStandardHelpOptions = true,
      description =
          "Replace a volume's contents with a snapshot. It must not be mounted read-write.")
  static final class Restore extends SnapshotCommand {
    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      post(ctrl, "restore", Map.of());
      await(ctrl, screen, number, "READY");
      return 0;
    }
  }

  @Command(
      name = "clone",
      mixinStandardHelpOptions = true,
      description = "Create a copy-on-write volume from a snapshot.")
  static final class Clone extends SnapshotCommand {
    @Parameters(index = "2", paramLabel = "NAME", description = "Name of the new volume.")
    private String name;

    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      create(ctrl, name, () -> post(ctrl, "clone", Map.of("name", name)));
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
