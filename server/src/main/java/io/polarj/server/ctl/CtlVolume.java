package io.polarj.server.ctl;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.pfs.mount.ClusterAddress;
import io.polarj.pfs.mount.RemoteVolume;
import io.polarj.pfs.volume.Mkfs;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.command.SizeArgument;
import io.polarj.server.config.ChunkSize;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code polarj ctl volume}: creates, grows and deletes volumes, and detaches clones from their
 * parents.
 */
@Command(
    name = "volume",
    mixinStandardHelpOptions = true,
    description =
        "Create, grow or delete a volume, or make a clone independent; `ctl volumes` lists them.",
    subcommands = {
      CtlVolume.Create.class,
      CtlVolume.Grow.class,
      CtlVolume.Delete.class,
      CtlVolume.Detach.class
    })
final class CtlVolume {
  /** The base of subcommands that name one volume. */
  abstract static class NamesVolume extends CtlCommand.Base {
    @Parameters(index = "0", paramLabel = "VOLUME", description = "Name of the volume.")
    String volume;

    /** The volume's path in the admin API. */
    String path() {
      return CtlClient.volumePath(volume);
    }
  }

  /** The base of subcommands that change one volume. */
  abstract static class VolumeCommand extends NamesVolume {
    @Option(names = "--no-wait", description = "Do not wait until it is done.")
    boolean noWait;

    /** Waits until the volume has its target size, then prints any disk space warning. */
    void awaitSize(CtlClient ctrl, CtlScreen screen) {
      screen.watch(
          () -> find(ctrl, volume),
          CtlViews::sizes,
          found ->
              noWait || found.path(0).path("sizeBytes").equals(found.path(0).path("targetBytes")));
      String warning = find(ctrl, volume).path(0).path("warning").asText();
      if (!warning.isEmpty()) {
        System.err.println("ctl volume: " + warning);
      }
    }

    /** PolarCtrl accepts a repeated creation, so that an interrupted command can wait again. */
    static void create(CtlClient ctrl, String name, Runnable request) {
      boolean existed = !find(ctrl, name).isEmpty();
      request.run();
      if (existed) {
        System.err.printf("warning: volume '%s' existed already, and keeps its data%n", name);
      }
    }

    /** Returns an array with the named volume, or an empty array. */
    static JsonNode find(CtlClient ctrl, String name) {
      for (JsonNode found : ctrl.get("/v1/volumes")) {
        if (found.path("name").asText().equals(name)) {
          return CtlClient.JSON.createArrayNode().add(found);
        }
      }
      return CtlClient.JSON.createArrayNode();
    }
  }

  @Command(
      name = "create",
      mixinStandardHelpOptions = true,
      description = "Create a volume without a file system; `pfs mkfs` also formats it.")
  static final class Create extends VolumeCommand {
    @Option(
        names = "--size",
        required = true,
        converter = SizeArgument.class,
        paramLabel = "SIZE",
        description = "Size such as 20G, rounded up to whole chunks.")
    private long size;

    @Option(
        names = "--chunk-size",
        converter = SizeArgument.class,
        paramLabel = "SIZE",
        description = "Chunk size (default: " + ChunkSize.DEFAULT + ").")
    private Long chunkSize;

    @Option(
        names = "--replicas",
        defaultValue = "3",
        paramLabel = "N",
        description = "Copies of every chunk (default: ${DEFAULT-VALUE}).")
    private int replicas;

    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      long chunk = chunkSize == null ? ChunkSize.of(size) : chunkSize;
      Map<String, Object> wanted =
          Map.of("name", volume, "sizeBytes", size, "chunkBytes", chunk, "replicas", replicas);
      create(ctrl, volume, () -> ctrl.post("/v1/volumes", wanted));
      awaitSize(ctrl, screen);
      return 0;
    }
  }

  @Command(
      name = "grow",
      mixinStandardHelpOptions = true,
      description = "Grow a volume. Its writer adds the space to the file system.")
  static final class Grow extends VolumeCommand {
    @Parameters(
        index = "1",
        paramLabel = "SIZE",
        converter = SizeArgument.class,
        description = "The new size, for instance 20G. It is rounded up to whole chunks.")
    private long size;

    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      if (size > VolumeLayout.ALWAYS_USABLE_BYTES) {
        checkFileSystem();
      }
      ctrl.post(path() + "/grow", Map.of("sizeBytes", size));
      awaitSize(ctrl, screen);
      return 0;
    }

    /** PolarCtrl does not know what a volume contains, so the limit is read from the volume. */
    private void checkFileSystem() {
      if (target.remote()) {
        System.err.println(
            "ctl volume: --ctrl cannot check that the file system can use this size; --data can");
        return;
      }
      ClusterIdentity cluster = RemoteCtrl.running(target.data());
      ClusterAddress address = new ClusterAddress(cluster.clusterId(), cluster.polarCtrl());
      Networks networks = Networks.separate(cluster, Settings.read(target.data()));
      try (RemoteVolume opened = RemoteVolume.device(volume, address, networks::forNode, 0)) {
        Mkfs.checkGrowth(opened.device(), size);
      } catch (IOException e) {
        throw new StartException("cannot grow volume " + volume + ": " + e.getMessage(), e);
      }
    }
  }

  @Command(
      name = "delete",
      mixinStandardHelpOptions = true,
      description =
          "Delete a volume with all its data and snapshots; its space is free soon after.")
  static final class Delete extends VolumeCommand {
    @Option(
        names = "--yes",
        required = true,
        description = "Confirm the permanent loss of its data.")
    @SuppressWarnings("UnusedVariable") // picocli requires the option.
    private boolean yes;

    @Option(names = "--force", description = "Proceed even if the volume is mounted read-write.")
    private boolean force;

    private int total;

    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      ctrl.post(path() + "/delete", Map.of("force", force));
      screen.watch(
          () -> ctrl.get("/v1/cluster"),
          this::progress,
          cluster -> noWait || cluster.path("leftovers").asInt() == 0);
      return 0;
    }

    /** Replicas on unreachable ChunkServers are deleted when those servers return. */
    String progress(JsonNode cluster) {
      int left = cluster.path("leftovers").asInt();
      total = Math.max(total, left);
      return "%s, %d replicas left to delete%n"
          .formatted(TextTable.bar(CtlViews.drained(total, left)), left);
    }
  }

  @Command(
      name = "detach",
      mixinStandardHelpOptions = true,
      description =
          "Copy the blocks that a clone shares with its parent, so the parent can be deleted.")
  static final class Detach extends VolumeCommand {
    @Override
    int run(CtlClient ctrl, CtlScreen screen) {
      ctrl.post(path() + "/detach", Map.of());
      screen.watch(
          () -> find(ctrl, volume),
          CtlViews::detaching,
          found -> noWait || found.path(0).path("parent").asText().isEmpty());
      return 0;
    }
  }
}
