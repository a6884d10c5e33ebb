package io.polarj.server.role;

import io.polarj.logstore.node.LogNode;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Layout;
import io.polarj.logstore.protocol.Member;
import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.BlockDevices;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.server.config.VolumeKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A log node on the file {@code ring}. */
final class LogNodeData implements LogMemberData {
  private final Context context;
  private BlockDevice device;
  private volatile LogNode node;

  LogNodeData(Context context) {
    this.context = context;
  }

  @Override
  public ServiceKind kind() {
    return ServiceKind.LOG_NODE;
  }

  @Override
  public List<Member> membersOf(Grant grant) {
    return grant.allNodes();
  }

  private Path ring() {
    return context.directory().resolve("ring");
  }

  private BlockDevice openRing() throws IOException {
    return BlockDevices.open(
        ring(), Files.size(ring()), context.loop(), context.settings().deviceMode());
  }

  @Override
  public void create(long id) throws IOException {
    long bytes = context.settings().get(VolumeKeys.LOG_NODE_SIZE);
    BlockDevices.createZeroed(ring(), bytes - bytes % BlockDevice.ALIGNMENT);
    try (BlockDevice empty = openRing()) {
      CompletableFuture<IOException> formatted = new CompletableFuture<>();
      context
          .loop()
          .execute(() -> LogNode.format(empty, context.log().log(), id, formatted::complete));
      IOException error = Await.done("formatting " + ring(), formatted, Duration.ofMinutes(1));
      if (error != null) {
        throw error;
      }
    }
  }

  @Override
  public void run(long id, Optional<Grant> grant) throws IOException {
    if (node == null) {
      device = openRing();
      node =
          context.onLoop(() ->
              LogNode.open(
                  context.loop(),
                  context.network(),
                  device,
                  context.log().log(),
                  id,
                  context.failed()));
    }
  }

  /** Every commit is on four nodes, so at least two of four other nodes have it. */
  @Override
  public boolean isDispensable(long id, Grant grant, CtrlLogDirectory directory)
      throws IOException {
    return grant.formerNodes().isEmpty()
        && directory.memberLogNodes().stream()
                .filter(other -> other.id() != id && grant.layout().hasLogNode(other.id()))
                .count()
            >= Layout.WRITE_QUORUM;
  }

  @Override
  public void onMessage(Link from, Message message) {
    LogNode running = node;
    if (running != null) {
      running.onMessage(from, message);
    }
  }

  @Override
  public Progress progress() {
    return Optional.ofNullable(node)
        .flatMap(LogNode::status)
        .map(status ->
            new Progress(
                ServiceInfo.SERVING,
                status.completeLsn(),
                status.durableLsn(),
                Map.of(ServiceInfo.USED_PERCENT, String.valueOf(status.usedPercent()))))
        .orElse(Progress.NONE);
  }

  @Override
  public void stop() {
    LogNode old = node;
    if (old != null) {
      context.onLoop(() -> {
        node = null;
        old.close();
        return null;
      });
      device.close();
    }
  }
}
