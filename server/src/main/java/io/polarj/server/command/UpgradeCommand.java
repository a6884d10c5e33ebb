package io.polarj.server.command;

import io.polarj.platform.FormatLevel;
import io.polarj.server.config.StartException;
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
      description = "Show the release of each role and standby, and the format level.")
  void status(@Mixin DataOption data) {
    RoleVersions versions = RoleVersions.read(data.path());
    versions.rows().forEach(row -> System.out.println(row.text()));
    versions.level().ifPresent(level -> System.out.println("the format level is " + level));
  }

  @Command(
      name = "finalize",
      mixinStandardHelpOptions = true,
      description =
          "Raise the format level to this release's. Older releases then refuse the database.")
  void finalizeUpgrade(@Mixin DataOption data) {
    List<String> older =
        RoleVersions.read(data.path()).rows().stream()
            .filter(row -> !row.reads(FormatLevel.NEWEST))
            .map(RoleVersions.Row::name)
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
}
