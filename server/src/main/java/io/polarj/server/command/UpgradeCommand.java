package io.polarj.server.command;

import io.polarj.platform.FormatLevel;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.config.StartException;
import io.polarj.server.node.NodeRow;
import io.polarj.server.standby.SiteClient;
import io.polarj.server.standby.StandbyVerb;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code polarj upgrade}: shows and raises a running cluster's {@link FormatLevel}. */
@Command(
    name = "upgrade",
    mixinStandardHelpOptions = true,
    description = "Show or raise the format level after an upgrade of several hosts or standbys.")
public final class UpgradeCommand {
  @Command(
      name = "status",
      mixinStandardHelpOptions = true,
      description = "Show the format level, and the highest one that each node and standby reads.")
  void status(@Mixin DataOption data) {
    List<NodeRow> nodes = nodes(data);
    nodes.forEach(node ->
        System.out.printf(
            "%-26s %-10s reads up to format level %s%n",
            node.name(), node.role(), node.maxFormatLevel()));
    nodes.forEach(node ->
        node.formatLevel().ifPresent(level -> System.out.println("the format level is " + level)));
  }

  @Command(
      name = "finalize",
      mixinStandardHelpOptions = true,
      description =
          "Raise the format level to this release's. Older releases then refuse the database.")
  void finalizeUpgrade(@Mixin DataOption data) {
    List<String> older =
        nodes(data).stream()
            .filter(node -> !node.maxFormatLevel().atLeast(FormatLevel.NEWEST))
            .map(NodeRow::name)
            .toList();
    if (!older.isEmpty()) {
      throw new StartException(
          "these are not known to read format level %s: %s; upgrade and start them, or remove them"
              .formatted(FormatLevel.NEWEST, String.join(", ", older)));
    }
    try (SiteClient cluster = SiteClient.local(data.path())) {
      cluster.send(StandbyVerb.FINALIZE, String.valueOf(FormatLevel.NEWEST.code()));
    } catch (IOException e) {
      throw new StartException(e.getMessage(), e);
    }
    System.out.println("the format level is " + FormatLevel.NEWEST);
  }

  private static List<NodeRow> nodes(DataOption data) {
    try (RemoteCtrl remote = RemoteCtrl.open(data.path());
        TopologyConnection topology = RemoteCtrl.topology(data.path())) {
      return NodeRow.of(topology.view(), remote.ctrl().status().services());
    } catch (IOException e) {
      throw new StartException("polarctrl does not answer: " + e.getMessage(), e);
    }
  }
}
