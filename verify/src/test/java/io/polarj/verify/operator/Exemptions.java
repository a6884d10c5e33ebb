package io.polarj.verify.operator;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The commands, options and routes that have no {@link Step}, and why. A name that ends with * is a
 * prefix. A new way to change a cluster or a store needs a step instead.
 */
@NullMarked
final class Exemptions {
  /** These change no database, volume, backup or cold object, with any of their options. */
  static final List<String> READ_ONLY =
      List.of(
          "status",
          "settings",
          "host wait",
          "backup list",
          "backup verify",
          "key status",
          "branch list",
          "instance list",
          "migrate status",
          "migrate verify",
          "upgrade status",
          "ctl summary",
          "ctl nodes",
          "ctl disks",
          "ctl volumes",
          "ctl chunks",
          "ctl plans",
          "ctl store",
          "ctl metrics",
          "ctl snapshot list",
          "pfs ls",
          "pfs tree",
          "pfs cat",
          "pfs stat",
          "pfs du",
          "pfs df",
          "pfs map",
          "pfs dump",
          "pfs stats",
          "GET /",
          "GET /console/*",
          "GET /metrics",
          "GET /v1/metrics",
          "GET /v1/cluster",
          "GET /v1/nodes",
          "GET /v1/volumes",
          "GET /v1/volumes/NAME/snapshots",
          "GET /v1/chunks",
          "GET /v1/plans",
          "GET /v1/recovery",
          "GET /v1/store",
          "GET /v1/redundancy",
          "GET /v1/health",
          "GET /v1/database",
          "GET /v1/instances",
          "GET /v1/history",
          "GET /v1/sessions",
          "GET /v1/rules",
          "GET /v1/rules/plan",
          "GET /v1/backups",
          "GET /v1/actions");

  /** The commands and routes that change state, by the reason. */
  static final Map<String, List<String>> CHANGING =
      Map.of(
          "needs several hosts, and a history's clusters have one; see HostMaintenanceTest and RollingUpgradeTest",
          List.of(
              "host drain",
              "ctl store add",
              "ctl store remove",
              "ctl store migrate",
              "POST /v1/store/add",
              "POST /v1/store/remove",
              "POST /v1/store/migrate"),
          "needs a MySQL server as its source; see MigrateTest",
          List.of("migrate", "migrate finish", "migrate cancel"),
          "needs root and FUSE; see PfsMountTest",
          List.of("pfs mount", "pfs promote"),
          "is the main routine of a process, whose roles a history runs as threads",
          List.of("container", "role"),
          "is the earlier name of what `branch start` does",
          List.of("branch serve"),
          "writes only bundles and certificates; see InitTest and CertsCommandTest",
          List.of("init", "certs"),
          "is a test tool, which works on a cluster, a directory or tables of its own",
          List.of("bench*", "sim*"));

  /** The options that no step generates, by the reason. Without a command, of all commands. */
  static final Map<String, List<String>> OPTIONS =
      Map.of(
          "runs nothing",
          List.of("--help", "--version"),
          "is part of every call",
          List.of("--data"),
          "selects only the connection",
          List.of(
              "--ctrl",
              "--ca",
              "sql --host",
              "sql --user",
              "sql --password",
              "sql --database",
              "sql --ssl-ca"),
          "changes only the output, or how long the command waits",
          List.of(
              "--json", "--watch", "pfs cp --progress", "sql --table", "sql --skip-column-names"),
          "needs several hosts; see InstanceHostsTest",
          List.of("--hosts"),
          "chooses the point with the code of `restore`; see InstanceClusterTest",
          List.of("instance create --until", "instance create --timeline"),
          "only reads",
          List.of("pfs cp --snapshot", "pfs cp --damaged", "pfs fsck --snapshot"),
          "would size the cluster for the whole machine; see DedicatedSizesTest and ClusterTest",
          List.of("up --dedicated"),
          "needs several hosts or processes; see ThreeHostsTest and ProcessCrashTest",
          List.of("up --topology", "up --host", "up --replace", "up --processes", "up --detach"));

  private Exemptions() {}
}
