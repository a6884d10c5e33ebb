package io.polarj.verify.operator;

import static io.polarj.verify.operator.Step.Theme.ALWAYS;
import static io.polarj.verify.operator.Step.Theme.BACKUPS;
import static io.polarj.verify.operator.Step.Theme.NODES;
import static io.polarj.verify.operator.Step.Theme.STANDBYS;
import static io.polarj.verify.operator.Step.Theme.STORAGE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.server.standby.StandbySetup;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Writes, starts and stops, standbys and database nodes. */
@NullMarked
final class ClusterSteps {
  static final String UP = "up --port --readers --standby-of --reseed";

  static final List<Step> STEPS =
      List.of(
          Step.of(ALWAYS, 7, ClusterSteps::write, "sql --port --execute"),
          Step.of(ALWAYS, 1, ClusterSteps::down, "down"),
          Step.of(ALWAYS, 8, ClusterSteps::up, UP),
          Step.of(STORAGE, 1, ClusterSteps::check, "check --volume"),
          Step.of(BACKUPS, 1, ClusterSteps::check, "check --volume"),
          Step.of(STANDBYS, 1, ClusterSteps::check, "check --volume"),
          Step.of(STANDBYS, 10, ClusterSteps::createStandby, UP),
          Step.of(STANDBYS, 8, ClusterSteps::follow, UP),
          Step.of(STANDBYS, 3, ClusterSteps::down, "down"),
          Step.of(STANDBYS, 3, ClusterSteps::promote, "standby promote"),
          Step.of(STANDBYS, 3, ClusterSteps::swapRoles, "standby switchover --address"),
          Step.of(STANDBYS, 1, ClusterSteps::reseed, "standby reseed"),
          Step.of(STANDBYS, 4, ClusterSteps::removeStandby, "standby remove"),
          Step.of(NODES, 4, ClusterSteps::addReader, "reader add"),
          Step.of(NODES, 3, ClusterSteps::removeReader, "reader remove"),
          Step.of(NODES, 6, ClusterSteps::switchOver, "switchover --to"),
          Step.of(NODES, 1, ClusterSteps::consoleAction, "POST /v1/actions/add-reader"),
          Step.of(NODES, 1, ClusterSteps::consoleAction, "POST /v1/actions/switchover"),
          Step.of(NODES, 2, ClusterSteps::killSession, "POST /v1/sessions/kill"),
          Step.of(NODES, 1, ClusterSteps::limitStatement, "POST /v1/rules"),
          Step.of(NODES, 1, (estate, call) -> call.run(estate.anyRunning()), "upgrade finalize"));

  private ClusterSteps() {}

  private static void write(Estate estate, Call call) throws IOException, SQLException {
    Site site = estate.anyRunning();
    Volume volume =
        estate.any(
            site.served().keySet().stream()
                .filter(each -> each != site.database || site.source == null)
                .toList());
    Statements.on(estate, call, site, volume).any();
  }

  private static void down(Estate estate, Call call) {
    Site site = estate.anyRunning();
    call.record(site.data, site::stop);
  }

  private static void up(Estate estate, Call call) throws IOException, InterruptedException {
    start(estate, call, estate.any(stopped(estate)));
  }

  static List<Site> stopped(Estate estate) {
    return estate.sites.stream().filter(site -> !site.running()).toList();
  }

  /** The cluster and its instances must start. */
  static void start(Estate estate, Call step, Site site) throws IOException, InterruptedException {
    int readers = estate.oneIn(6) ? 1 : 0;
    Call call = step.then(UP).option("--port", site.address.port()).option("--readers", readers);
    assertThat(call.record(site.data, () -> site.start(readers, Optional.empty())))
        .as("the start of %s: %s", site, call.refusal())
        .isTrue();
    site.awaitWriter();
    assertThat(site.instances())
        .as("the instances of %s", site)
        .allMatch(it -> site.serves(it) == it.state().isStarted());
  }

  private static void check(Estate estate, Call call) {
    Site site = estate.any(estate.sites.stream().filter(each -> each.loadsFrom == null).toList());
    if (estate.oneIn(3)) {
      call.option("--volume", site.database.name);
    }
    // A running check is refused if it cannot create its clone.
    if (!call.run(site)) {
      assertThat(call.refusal()).as("the findings of a check").doesNotStartWith("exit code");
    }
  }

  static void createStandby(Estate estate, Call call) throws IOException, InterruptedException {
    Site source = estate.anyRunning(site -> site.source == null);
    Step.require(
        estate.hasRoomForSite() && estate.sites.stream().allMatch(site -> site.source != source));
    Site standby = estate.newSite();
    estate.sites.add(standby);
    assertThat(follow(estate, call, standby, source, false)).as(call.refusal()).isTrue();
  }

  private static void follow(Estate estate, Call call) throws IOException, InterruptedException {
    Site site = estate.any(stopped(estate));
    Site source = estate.anyRunning(each -> each.source == null);
    Step.require(
        site.loadsFrom == null && estate.sites.stream().allMatch(other -> other.source != site));
    follow(estate, call, site, source, estate.oneIn(3));
  }

  /** Only a reseed may discard commits. */
  private static boolean follow(Estate estate, Call call, Site site, Site source, boolean reseed)
      throws IOException, InterruptedException {
    StandbySetup setup = new StandbySetup(source.address, reseed, _ -> {});
    call.option("--standby-of", source.address).flag("--reseed", reseed);
    if (!call.record(site.data, () -> site.start(0, Optional.of(setup)))) {
      return false;
    }
    Site former = site.source;
    site.source = source;
    Rows before = site.database.rows();
    site.awaitWriter();
    estate.ship();
    if (!reseed && former != source) {
      assertThat(source.database.rows().follows(before))
          .as("the source has the commits of %s", site)
          .isTrue();
    }
    return true;
  }

  private static void promote(Estate estate, Call call) throws IOException, InterruptedException {
    Site site = estate.anyRunning(each -> each.source != null);
    if (call.run(site)) {
      site.source = null;
    }
    site.awaitWriter();
  }

  private static void swapRoles(Estate estate, Call call) throws IOException, InterruptedException {
    Site site = estate.anyRunning(each -> each.source != null);
    Site source = Objects.requireNonNull(site.source);
    if (estate.oneIn(2)) {
      call.option("--address", site.address);
    }
    if (call.run(site)) {
      assertThat(site.database.rows())
          .as("the rows of the new primary")
          .isSameAs(source.database.rows());
      site.source = null;
      source.source = site;
      source.awaitWriter();
    }
    site.awaitWriter();
  }

  private static void reseed(Estate estate, Call call) throws IOException, InterruptedException {
    Site site = estate.anyRunning(each -> each.source != null);
    call.run(site);
    site.awaitWriter();
  }

  /** The standby keeps its data, and may return. */
  private static void removeStandby(Estate estate, Call call) {
    Site standby =
        estate.any(
            estate.sites.stream()
                .filter(site -> site.source != null && site.source.running())
                .toList());
    call.subject(standby.address).run(Objects.requireNonNull(standby.source));
  }

  private static List<String> replicas(Site site) {
    return site.admin()
        .get("/v1/database")
        .path("nodes")
        .valueStream()
        .filter(node -> node.path("role").asText().equals("replica"))
        .map(node -> node.path("name").asText())
        .toList();
  }

  private static void addReader(Estate estate, Call call) {
    call.run(estate.anyRunning(site -> replicas(site).isEmpty()));
  }

  private static void removeReader(Estate estate, Call call) {
    Site site = estate.anyRunning();
    call.subject(estate.any(replicas(site))).run(site);
  }

  private static void switchOver(Estate estate, Call call)
      throws IOException, InterruptedException {
    Site site = estate.anyRunning();
    String replica = estate.any(replicas(site));
    if (estate.oneIn(2)) {
      call.option("--to", replica);
    }
    call.run(site);
    site.awaitWriter();
  }

  private static void consoleAction(Estate estate, Call call)
      throws IOException, InterruptedException {
    Site site =
        estate.anyRunning(
            each -> replicas(each).isEmpty() == call.is("POST /v1/actions/add-reader"));
    runAction(call, site);
    site.awaitWriter();
  }

  /** The console starts a process for each action. Returns whether it has succeeded. */
  static boolean runAction(Call call, Site site) {
    if (!call.run(site)) {
      return false;
    }
    Supplier<String> state = () -> site.list("/v1/actions").getFirst().path("state").asText();
    Site.await("the action", () -> !state.get().equals("RUNNING"));
    System.out.println(site.list("/v1/actions").getFirst());
    return state.get().equals("SUCCEEDED");
  }

  /** Every later backup, branch and standby must be able to read the stored rule. */
  private static void limitStatement(Estate estate, Call call) {
    call.field("digest", "5a".repeat(32)).field("maxRunning", 1).run(estate.anyRunning());
  }

  /** The session's uncommitted row must not appear. */
  private static void killSession(Estate estate, Call call) throws SQLException {
    Site site = estate.anyRunning(each -> each.source == null);
    String table = estate.any(site.database.rows().tables().keySet());
    try (Connection connection = site.connect(site.address.port());
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.execute("INSERT INTO s." + table + " VALUES (-1, -1)");
      JsonNode node =
          site.admin()
              .get("/v1/sessions")
              .path("nodes")
              .valueStream()
              .max(Comparator.comparingInt(each -> each.path("total").asInt()))
              .orElseThrow();
      call.field("node", node.path("node"))
          .field("incarnation", node.path("incarnation"))
          .field("connection", connection.unwrap(org.mariadb.jdbc.Connection.class).getThreadId())
          .run(site);
    }
  }
}
