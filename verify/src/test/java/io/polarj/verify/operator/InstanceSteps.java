package io.polarj.verify.operator;

import static io.polarj.verify.operator.Step.Theme.ALWAYS;
import static io.polarj.verify.operator.Step.Theme.BACKUPS;
import static io.polarj.verify.operator.Step.Theme.VOLUMES;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.polarctrl.instance.InstanceOrigin;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.server.config.Instance;
import io.polarj.server.config.InstanceDirectory;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Instances and branches. All share one cold store, so that each prune puts the others at risk. */
@NullMarked
final class InstanceSteps {
  private static final List<String> BRANCHES = List.of("a", "b");

  /** Other volumes also get the last name. */
  private static final List<String> NAMES = List.of("i", "j", "x");

  private static final String CREATE =
      "instance create --from --restore --backup --allow-missing-cold --replicas --port --protect"
          + " --set --trusted";

  static final List<Step> STEPS =
      List.of(
          Step.of(ALWAYS, 1, InstanceSteps::createBranch, "branch create --port"),
          Step.of(VOLUMES, 3, InstanceSteps::createBranch, "branch create --port"),
          Step.of(VOLUMES, 3, InstanceSteps::startBranch, "branch start --port"),
          Step.of(VOLUMES, 2, InstanceSteps::delete, "branch delete --force"),
          Step.of(VOLUMES, 3, InstanceSteps::create, CREATE),
          Step.of(BACKUPS, 3, InstanceSteps::create, CREATE),
          Step.of(
              ALWAYS,
              2,
              InstanceSteps::set,
              "instance set --replicas --port --protect --set --unset"),
          Step.of(ALWAYS, 2, InstanceSteps::sleep, "instance set --set"),
          Step.of(ALWAYS, 2, InstanceSteps::stopOrStart, "instance stop", "instance start"),
          Step.of(ALWAYS, 2, InstanceSteps::delete, "instance delete --purge"),
          Step.of(
              ALWAYS,
              3,
              InstanceSteps::use,
              "check --instance",
              "switchover --instance",
              "sql --instance --execute",
              "cold prune --instance",
              "cold init --instance"));

  /** Leaves an instance and a branch, one of them asleep. Drawn steps rarely get that far. */
  static final List<Step> OPENING =
      List.of(
          Step.of(ALWAYS, 1, InstanceSteps::create, CREATE),
          Step.of(ALWAYS, 1, InstanceSteps::createBranch, "branch create --port"),
          Step.of(ALWAYS, 1, InstanceSteps::sleep, "instance set --set"));

  private InstanceSteps() {}

  private static int port(Site site, String instance) {
    String name = InstanceDirectory.shortName(instance);
    return site.address.port()
        + (BRANCHES.contains(name) ? 50 + BRANCHES.indexOf(name) : 60 + NAMES.indexOf(name));
  }

  /** Points the call at the default instance, or at another. */
  static Volume select(Estate estate, Call call, Site site) {
    if (site.instances().isEmpty() || estate.oneIn(2)) {
      return site.database;
    }
    String name = estate.any(site.instances()).name();
    call.option("--instance", name);
    return site.volume(name);
  }

  private static void createBranch(Estate estate, Call call) {
    createBranch(call, estate.anyRunning(), estate.any(BRANCHES));
  }

  static void createBranch(Call call, Site site, String name) {
    String instance = Instance.BRANCH_PREFIX + name;
    if (created(
        call.subject(name).option("--port", port(site, name)),
        site,
        instance,
        site.database.content)) {
      expectSnapshot(site, site.database, instance);
    }
  }

  private static void create(Estate estate, Call call) throws IOException, SQLException {
    Site site = estate.anyRunning();
    String name = estate.any(NAMES);
    anyOptions(estate, call, site, name);
    call.flag("--trusted", estate.oneIn(4));
    if (!estate.backups.isEmpty() && estate.oneIn(2)) {
      Backup backup = estate.any(estate.backups);
      call.option("--restore", backup.target())
          .option("--backup", backup.id())
          .flag("--allow-missing-cold", estate.oneIn(6));
      created(
          call.option("--set", "cold.target=" + estate.cold),
          site,
          name,
          Content.NONE.with(backup.rows()));
    } else if (!estate.oneIn(3)) {
      Volume parent = estate.any(site.served().keySet());
      if (created(call.option("--from", parent.name), site, name, parent.content)) {
        expectSnapshot(site, parent, name);
      }
    } else if (created(
        call.option("--set", "cold.target=" + estate.cold),
        site,
        name,
        Content.NONE.with(Rows.EMPTY))) {
      call.then("sql --instance --execute")
          .option("--instance", name)
          .option("--execute", "CREATE DATABASE " + Rows.SCHEMA)
          .require(site);
      Statements.on(estate, call, site, site.volume(name)).create("t", true);
    }
  }

  private static void anyOptions(Estate estate, Call call, Site site, String name) {
    call.subject(name)
        .option("--replicas", estate.oneIn(4) ? 1 : 0)
        .flag("--protect", estate.oneIn(6));
    if (estate.oneIn(4)) {
      call.option("--port", port(site, name));
    }
  }

  /** A refusal must leave nothing behind. */
  private static boolean created(Call call, Site site, String name, Content content) {
    boolean existed = site.hasInstance(name);
    if (!call.run(site)) {
      assertThat(site.hasInstance(name))
          .as("%s exists after: %s", name, call.refusal())
          .isEqualTo(existed);
      return false;
    }
    assertThat(site.volumes.put(name, new Volume(name, content))).as("an earlier volume").isNull();
    return true;
  }

  private static void expectSnapshot(Site site, Volume parent, String clone) {
    parent.snapshots.put(
        site.describe(clone).path("parentSnapshot").asInt(), site.snapshotOf(parent));
  }

  private static void set(Estate estate, Call call) {
    Site site = estate.anyRunning();
    InstanceRecord instance = estate.any(site.instances());
    Step.require(instance.state() != InstanceState.DELETED);
    anyOptions(estate, call, site, instance.name());
    (estate.oneIn(2)
            ? call.option("--set", "max.connections=99")
            : call.option("--unset", "max.connections"))
        .require(site);
  }

  /** The oracle's next read must wake the instance, and find its rows. */
  private static void sleep(Estate estate, Call call) throws SQLException {
    Site site = estate.anyRunning();
    InstanceRecord instance = estate.any(site.instances().stream().filter(site::serves).toList());
    call.subject(instance.name()).option("--set", "instance.sleep.after=1s").require(site);
    site.disconnect(instance.spec().primaryPort());
    Site.await(
        "the sleep of " + instance.name(),
        () ->
            site.instances().stream()
                .anyMatch(it -> it.id() == instance.id() && it.state() == InstanceState.SLEEPING));
    call.note("fell asleep", 1);
    if (estate.oneIn(2)) {
      assertThat(
              call.then("ctl volume delete --yes --force")
                  .subject(instance.name())
                  .flag("--yes", true)
                  .flag("--force", true)
                  .run(site))
          .as("the volume of a sleeping instance was deleted")
          .isFalse();
    }
  }

  private static void stopOrStart(Estate estate, Call call) {
    Site site = estate.anyRunning();
    InstanceRecord instance = estate.any(site.instances());
    call.subject(instance.name()).require(site);
    assertThat(site.serves(instance)).isEqualTo(call.is("instance start"));
  }

  private static void use(Estate estate, Call call) {
    Site site = estate.anyRunning();
    InstanceRecord instance = estate.any(site.instances());
    call.option("--instance", instance.name());
    if (call.is("sql")) {
      assertThat(call.option("--execute", "DO 1").run(site)).isEqualTo(site.serves(instance));
    } else if (!call.run(site)) {
      assertThat(call.refusal()).as("findings").doesNotStartWith("exit code");
    }
  }

  private static List<InstanceRecord> branches(Site site) {
    return site.instances().stream()
        .filter(it -> it.name().startsWith(Instance.BRANCH_PREFIX))
        .toList();
  }

  private static void startBranch(Estate estate, Call call) {
    Site site = estate.anyRunning();
    String name =
        estate.any(branches(site).stream().filter(it -> !site.serves(it)).toList()).name();
    if (estate.oneIn(2)) {
      call.option("--port", port(site, name));
    }
    call.subject(InstanceDirectory.shortName(name)).require(site);
  }

  private static void delete(Estate estate, Call call) {
    Site site = estate.anyRunning();
    boolean branch = call.is("branch delete");
    InstanceRecord instance = estate.any(branch ? branches(site) : site.instances());
    boolean served = site.serves(instance);
    boolean purge = branch || estate.oneIn(2);
    call.subject(branch ? InstanceDirectory.shortName(instance.name()) : instance.name())
        .flag("--force", branch && estate.oneIn(4))
        .flag("--purge", !branch && purge);
    boolean deleted = call.run(site);
    assertThat(site.serves(instance)).isEqualTo(served && !deleted);
    assertThat(deleted && instance.spec().deletionProtected())
        .as("deleted although protected")
        .isFalse();
    if (deleted && purge) {
      site.volumes.remove(instance.name());
      releaseSnapshot(site, instance.origin());
    }
  }

  /** The snapshot of a clone goes with it, unless another volume reads it. */
  private static void releaseSnapshot(Site site, InstanceOrigin origin) {
    Volume parent = site.volumes.get(origin.parent());
    if (parent != null
        && site.snapshots(parent.name).stream()
            .noneMatch(each -> each.path("number").asInt() == origin.snapshot())) {
      parent.snapshots.remove(origin.snapshot());
    }
  }

  /** Stops the volume's instance, if it has one, so that no writer keeps other commands out. */
  static void unmount(Call call, Site site, Volume volume) {
    if (site.instances().stream()
        .anyMatch(it -> it.name().equals(volume.name) && site.serves(it))) {
      call.then("instance stop").subject(volume.name).require(site);
    }
  }
}
