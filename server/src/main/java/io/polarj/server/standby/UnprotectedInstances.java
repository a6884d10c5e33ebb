package io.polarj.server.standby;

import io.polarj.server.config.InstanceDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The warning that a standby copies only the default instance. Branches are not worth one. */
@NullMarked
public final class UnprotectedInstances {
  private static final Logger LOG = LoggerFactory.getLogger(UnprotectedInstances.class);

  private UnprotectedInstances() {}

  public static String names(Path pool) {
    return InstanceDirectory.list(pool).stream()
        .filter(it -> !it.isBranch())
        .map(InstanceDirectory::name)
        .collect(Collectors.joining(", "));
  }

  public static Optional<String> warning(String names) {
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "warning: a standby has no copy of the source's instances "
                + names
                + "; protect each with backup.archive");
  }

  /** Empty also if the source is down, or of a release without instances. */
  public static Optional<String> askSource(SiteClient source) {
    try {
      return warning(new String(source.send(StandbyVerb.INSTANCES), StandardCharsets.UTF_8));
    } catch (IOException e) {
      LOG.debug("{} does not name its instances", source.address(), e);
      return Optional.empty();
    }
  }
}
