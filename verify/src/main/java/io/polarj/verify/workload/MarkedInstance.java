package io.polarj.verify.workload;

import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.StartException;
import io.polarj.testbed.site.Site;
import io.polarj.testbed.site.SiteHost;
import io.polarj.testbed.site.SqlPort;
import io.polarj.testbed.support.Programs;
import io.polarj.testbed.support.Waits;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * An instance on a {@link Site}, with a row that holds its name.
 *
 * @param hosts those that run a node and a proxy each
 */
@NullMarked
record MarkedInstance(
    Site site,
    String name,
    List<SiteHost> hosts,
    List<SqlPort> primaryPorts,
    List<SqlPort> readPorts,
    List<SqlPort> proxies) {

  static MarkedInstance ofDefault(Site site) {
    return mark(site, ClusterIdentity.VOLUME, site.hosts(), Site.PORT, Site.PROXY_PORT);
  }

  static MarkedInstance create(
      Site site, String name, List<SiteHost> hosts, Optional<String> parent) {
    Path data = hosts.getFirst().data();
    List<String> line = new ArrayList<>(List.of("instance", "create", name));
    line.add("--hosts=" + String.join(",", hosts.stream().map(SiteHost::name).toList()));
    parent.ifPresent(from -> line.add("--from=" + from));
    // The command must run on a host, because it tests the ports there.
    Programs.run(
        hosts.getFirst().polarj(line.toArray(String[]::new)).command().toArray(String[]::new));
    InstanceSpec spec = new InstanceDirectory(data, name).read().orElseThrow().spec();
    return mark(site, name, hosts, spec.primaryPort(), spec.proxyPort());
  }

  private static MarkedInstance mark(
      Site site, String name, List<SiteHost> hosts, int port, int proxyPort) {
    MarkedInstance instance =
        new MarkedInstance(
            site,
            name,
            hosts,
            SqlPort.on(site, site.hosts(), port),
            SqlPort.on(site, site.hosts(), port + 1),
            SqlPort.on(site, hosts, proxyPort));
    SqlPort primary = instance.primaryPorts.getFirst();
    primary.execute("CREATE DATABASE IF NOT EXISTS trial");
    primary.execute("CREATE TABLE IF NOT EXISTS trial.marker (id INT PRIMARY KEY, name TEXT)");
    primary.execute("REPLACE INTO trial.marker VALUES (1, '" + name + "')");
    return instance;
  }

  List<SqlPort> ports() {
    return Stream.of(primaryPorts, readPorts, proxies).flatMap(List::stream).toList();
  }

  /** The name of the instance that the connection has reached. */
  static String marker(Statement statement) throws SQLException {
    statement.execute("SET polarj_read_consistency = 'strict'");
    try (ResultSet row = statement.executeQuery("SELECT name FROM trial.marker WHERE id = 1")) {
      return row.next() ? row.getString(1) : "no marker";
    }
  }

  /** A replaced host learns of the instance some time after its start. */
  Path data() {
    return Waits.retry(
        "a host does not know " + name,
        () -> InstanceDirectory.select(hosts.getFirst().data(), name));
  }

  /** Waits until all nodes serve, and returns the primary. */
  Member awaitHealthy() {
    return awaitHealthy(_ -> true);
  }

  private Member awaitHealthy(Predicate<Member> acceptable) {
    try (TopologyConnection topology = RemoteCtrl.topology(data())) {
      return Waits.forView(
              topology,
              view ->
                  view.servingPrimary().isPresent()
                      && view.topology().members().stream().allMatch(acceptable)
                      && Collections.frequency(view.states().values(), MemberState.REPLICA)
                          == hosts.size() - 1,
              "not all nodes of " + name + " served")
          .servingPrimary()
          .orElseThrow();
    }
  }

  /** Returns when all nodes serve again. */
  void killPrimary() {
    long pid = awaitHealthy().pid();
    hosts.stream()
        .flatMap(host -> host.processes().stream())
        .filter(process -> process.pid() == pid)
        .findAny()
        .orElseThrow(() -> new StartException("the primary of " + name + " has exited by itself"))
        .destroyForcibly();
    awaitHealthy(member -> member.pid() != pid);
  }
}
