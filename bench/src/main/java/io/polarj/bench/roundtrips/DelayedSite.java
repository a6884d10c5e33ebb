package io.polarj.bench.roundtrips;

import io.polarj.server.config.StartException;
import io.polarj.server.log.LogSetup;
import io.polarj.testbed.site.DelayLine;
import io.polarj.testbed.site.Sandbox;
import io.polarj.testbed.site.Site;
import io.polarj.testbed.site.SiteHost;
import io.polarj.testbed.site.SqlPort;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Three hosts with a delay between them, for {@link RoundTrips} or for a shell command. */
@NullMarked
final class DelayedSite {
  static final int HOSTS = 3;

  record Options(
      int rttMillis,
      int seconds,
      int primaries,
      @Nullable String release,
      @Nullable String command,
      boolean processes,
      Map<String, String> settings) {
    Duration rtt() {
      return Duration.ofMillis(rttMillis);
    }
  }

  static final class Entry implements Sandbox.Scenario {
    @Override
    public void run(Path root) throws Exception {
      LogSetup.omitEvents();
      Options options = Sandbox.readOptions(root, Options.class);
      DelayedSite hosts = new DelayedSite(options, new Site(root));
      if (options.command() == null) {
        new RoundTrips(hosts, options).count();
      } else {
        hosts.execute(options.command());
      }
    }
  }

  private final Options options;
  private final Site site;
  private final DelayLine delay;

  private DelayedSite(Options options, Site site) throws IOException {
    this.options = options;
    this.site = site;
    for (int i = 0; i < HOSTS; i++) {
      configure(site.addHost());
    }
    delay = new DelayLine(site);
  }

  private void configure(SiteHost host) {
    host.plugIn();
    if (!options.processes()) {
      host.useThreads();
    }
    if (options.release() != null && options.command() != null) {
      host.useReleaseAtFullSpeed(Path.of(options.release()));
    } else if (options.release() != null) {
      host.useRelease(Path.of(options.release()));
    }
  }

  Site site() {
    return site;
  }

  DelayLine delay() {
    return delay;
  }

  /** The user's settings replace these, which have one on each line. */
  void startCluster(String settings) throws IOException {
    site.initCluster(
        settings
            + options.settings().entrySet().stream()
                .map(Object::toString)
                .collect(Collectors.joining("\n")));
    site.install(site.hosts());
    site.start(site.hosts());
    site.log("three hosts serve");
  }

  SqlPort port(SiteHost host, int port) {
    return new SqlPort(host.address(), port, site.rootPassword());
  }

  /** Without a package the hosts stay empty, and the command can start a peer on them. */
  private void execute(String command) throws IOException, InterruptedException {
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-c", command)
            .redirectOutput(Redirect.INHERIT)
            .redirectError(Redirect.INHERIT);
    Map<String, String> variables = shell.environment();
    variables.put("POLARJ_HOSTS", list(" ", host -> host.name() + "=" + host.address()));
    if (options.release() != null) {
      startCluster("");
      SiteHost primary = site.primary(site.hosts().getFirst());
      port(primary, Site.PORT).execute("CREATE DATABASE IF NOT EXISTS bench");
      variables.put("POLARJ_URL", url(port(primary, Site.PORT)));
      variables.put("POLARJ_PROXY_URL", url(port(primary, Site.PROXY_PORT)));
      variables.put("POLARJ_PIDS", list(",", host -> Long.toString(host.supervisor().pid())));
    }
    delay.roundTrip(options.rtt());
    int code = shell.start().waitFor();
    if (code != 0) {
      throw new StartException("the command ended with exit code " + code);
    }
  }

  private String list(String separator, Function<SiteHost, String> entry) {
    return site.hosts().stream().map(entry).collect(Collectors.joining(separator));
  }

  private static String url(SqlPort port) {
    return "jdbc:mariadb://" + port + "/bench?user=root&password=" + port.password();
  }
}
