package io.polarj.server.command;

import io.polarj.platform.FormatLevel;
import io.polarj.platform.disk.ByteSize;
import io.polarj.polarctrl.protocol.NodeStatus;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Await;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.GrowDisk;
import io.polarj.storage.protocol.GrowDiskReply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code polarj disk}. */
@Command(
    name = "disk",
    mixinStandardHelpOptions = true,
    description = "Enlarge the ChunkServers' disks.")
public final class DiskCommand {
  private static final Duration REPLY_LIMIT = Duration.ofMinutes(1);

  @Command(
      name = "grow",
      mixinStandardHelpOptions = true,
      description = "Enlarge the disks of a running cluster, on all its hosts.")
  void grow(
      @Mixin DataOption data,
      @Option(
              names = "--size",
              paramLabel = "SIZE",
              converter = SizeArgument.class,
              description =
                  "The new size, such as 2T (default: the size of each disk's file system).")
          long bytes,
      @Option(
              names = "--node",
              paramLabel = "N",
              description = "Grow only the disk of the ChunkServer with this number.")
          Integer only) {
    requireLevel(RoleVersions.read(data.path()).level());
    try (RemoteCtrl remote = RemoteCtrl.open(data.path())) {
      List<NodeStatus> nodes =
          remote.ctrl().status().nodes().stream()
              .filter(node -> only == null ? node.live() || node.chunks() > 0 : node.node() == only)
              .toList();
      if (nodes.isEmpty()) {
        throw new StartException("there is no such ChunkServer; `polarj ctl nodes` lists them");
      }
      List<String> failures = new ArrayList<>();
      for (NodeStatus node : nodes) {
        try {
          System.out.println(growDisk(remote, node, bytes));
        } catch (StartException e) {
          failures.add(e.getMessage());
        }
      }
      if (!failures.isEmpty()) {
        throw new StartException(String.join("\n", failures));
      }
    } catch (IOException e) {
      throw new StartException("polarctrl does not answer: " + e.getMessage(), e);
    }
  }

  static void requireLevel(Optional<FormatLevel> level) {
    if (level.isEmpty()) {
      throw new StartException(
          "no database node has reported the format level; retry when one is running");
    }
    if (!level.get().atLeast(FormatLevel.V0_4)) {
      throw new StartException(
          "disks grow only from format level 0.4 on; run `polarj upgrade finalize` first");
    }
  }

  private static String growDisk(RemoteCtrl remote, NodeStatus node, long bytes) {
    String name = "chunkserver " + node.node();
    if (!node.live() || node.disk() == DiskState.FAILED) {
      throw new StartException(name + " is down or has failed; repeat the command when it serves");
    }
    GrowDiskReply reply =
        Await.done(
            name,
            remote.ask(node.address(), new GrowDisk(node.node(), bytes), GrowDiskReply.class),
            REPLY_LIMIT);
    if (!reply.error().isEmpty()) {
      throw new StartException(name + ": " + reply.error());
    }
    String size = ByteSize.format(reply.bytes());
    return reply.bytes() == reply.formerBytes()
        ? "%s: the disk already has %s".formatted(name, size)
        : "%s: the disk has grown from %s to %s"
            .formatted(name, ByteSize.format(reply.formerBytes()), size);
  }
}
