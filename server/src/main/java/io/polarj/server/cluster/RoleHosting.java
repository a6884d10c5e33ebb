package io.polarj.server.cluster;

import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Where the roles of a database run. */
@NullMarked
public enum RoleHosting {
  /** In the supervisor's process, whose heap and query memory they share. */
  THREADS,
  PROCESSES;

  Launcher launcher(
      Path data, ClusterIdentity cluster, Settings settings, Optional<Duration> stopLimit) {
    return switch (this) {
      case THREADS ->
          new ThreadLauncher(data, cluster, settings, settings.sharedLoops(), stopLimit);
      case PROCESSES -> new ProcessLauncher(data, cluster, settings, Optional.empty());
    };
  }
}
