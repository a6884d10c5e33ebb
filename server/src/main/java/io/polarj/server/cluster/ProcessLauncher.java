package io.polarj.server.cluster;

import io.polarj.pfs.polarswitch.ring.SwitchDaemon;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.LogMemberSpec;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import io.polarj.server.role.Role;
import io.polarj.server.route.DescriptorHandoff;
import io.polarj.server.route.Handoff;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Runs each role as a {@link RoleProcess}, with real sockets between them. */
final class ProcessLauncher implements Launcher {
  private final Path data;
  private final Path logs;
  private final Settings settings;
  private final Networks networks;
  private final Handoff handoff;
  private final ClusterIdentity cluster;
  private final Optional<SpareProcess> spare;

  ProcessLauncher(
      Path data, ClusterIdentity cluster, Settings settings, Optional<SpareProcess> spare) {
    this.cluster = cluster;
    this.spare = spare;
    this.data = data;
    this.settings = settings;
    networks = Networks.separate(cluster, settings);
    handoff = new DescriptorHandoff(cluster);

    try {
      logs = Files.createDirectories(data.resolve("log"));
    } catch (IOException e) {
      throw new StartException("cannot create the log directory in " + data + ": " + e, e);
    }
  }

  @Override
  public Role launch(RoleSpec spec, LongConsumer onExit) {
    RoleProcess process =
        new RoleProcess(
            spec.name(), () -> start(spec), logs, spec instanceof RoleSpec.Node ? onExit : null);
    try {
      process.awaitReady();
    } catch (RuntimeException e) {
      process.close();
      throw e;
    }
    return spec instanceof RoleSpec.PolarSwitch
        ? Watchdog.start(
            spec.name(), process, () -> SwitchDaemon.alive(settings.switchSocket(data)))
        : process;
  }

  static List<String> jvmOptions(ClusterIdentity cluster, Settings settings, RoleSpec spec) {
    RoleJvmOptions choice =
        new RoleJvmOptions(
            settings,
            LogMemberSpec.local(cluster).size(),
            Runtime.getRuntime().availableProcessors(),
            JavaCommand.inheritedOptions());
    List<String> options = new ArrayList<>(choice.of(spec));
    options.add("-D" + Background.OWN_GROUP + "=true");
    return options;
  }

  private Process start(RoleSpec spec) throws IOException {
    List<String> options = jvmOptions(cluster, settings, spec);
    List<String> arguments = new ArrayList<>(spec.arguments());
    arguments.addAll(List.of("--data", data.toString()));
    Optional<Process> warm = spare.flatMap(it -> it.assign(options, arguments));
    if (warm.isPresent()) {
      return warm.get();
    }
    arguments.addFirst("role");
    return RoleProcess.spawn(JavaCommand.of(options, arguments));
  }

  @Override
  public Networks networks() {
    return networks;
  }

  @Override
  public Handoff handoff() {
    return handoff;
  }
}
