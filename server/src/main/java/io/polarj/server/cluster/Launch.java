package io.polarj.server.cluster;

import io.polarj.server.standby.StandbySetup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What {@code polarj up} was asked to start: a whole cluster, or one host of a cluster. */
public sealed interface Launch permits ClusterStart, HostStart {
  Path data();

  Optional<StandbySetup> standby();

  /** The options that are specific to this kind of start. */
  List<String> options();

  /** Returns when the roles serve. {@code progress} is told of each step. */
  Cluster run(Consumer<String> progress);

  /** The arguments with which another process performs this start. */
  default List<String> arguments() {
    List<String> arguments = new ArrayList<>(List.of("up", "--data", data().toString()));
    arguments.addAll(options());
    standby()
        .ifPresent(standby -> {
          arguments.addAll(List.of("--standby-of", standby.source().toString()));
          if (standby.reseed()) {
            arguments.add("--reseed");
          }
        });
    return arguments;
  }
}
