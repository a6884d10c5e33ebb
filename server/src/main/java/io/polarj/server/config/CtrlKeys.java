package io.polarj.server.config;

import static io.polarj.server.config.ValueType.duration;
import static io.polarj.server.config.ValueType.factor;
import static io.polarj.server.config.ValueType.flag;
import static io.polarj.server.config.ValueType.hostOrOff;
import static io.polarj.server.config.ValueType.hosts;
import static io.polarj.server.config.ValueType.integer;
import static io.polarj.server.config.ValueType.jdbcUrl;
import static io.polarj.server.config.ValueType.text;
import static java.time.temporal.ChronoUnit.SECONDS;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The settings of PolarCtrl. */
@NullMarked
public final class CtrlKeys {
  static final Subject SUBJECT = new Subject("PolarCtrl");

  public static final Setting<String> CTRL_DATABASE =
      SUBJECT.declare(
          "ctrl.database",
          jdbcUrl(),
          "",
          "Database for PolarCtrl's state. If empty, one PolarCtrl uses H2 in the data directory, and several use the built-in store.");
  public static final Setting<String> CTRL_HTTP_HOST =
      SUBJECT.declare(
          "ctrl.http.host",
          hostOrOff(),
          "127.0.0.1",
          "Address that the admin API and the web console bind to.");
  public static final Setting<List<String>> CTRL_HTTP_NAMES =
      SUBJECT.declare(
          "ctrl.http.names",
          hosts(),
          "",
          "Further names under which clients reach the admin API. Other Host headers are refused.");
  public static final Setting<String> CTRL_HTTP_TOKEN =
      SUBJECT.declare(
          "ctrl.http.token",
          text("a token")
              .where(
                  token -> token.matches("|[!-~]{8,}"),
                  "at least 8 ASCII characters without spaces"),
          "",
          "If set, every request to the admin port must carry it. The console requires it unless ctrl.http.host is a loopback address.");
  public static final Setting<Duration> CTRL_NODE_LOSS =
      SUBJECT.declare(
          "ctrl.node.loss",
          duration(SECONDS)
              .where(time -> time.isZero() || time.toSeconds() >= 1, "0 or at least 1s"),
          "1800",
          "Time without a heartbeat before a ChunkServer is marked LOST and its replicas are rebuilt on other servers. 0 disables the timeout.");
  public static final Setting<Integer> CTRL_MOVES_MAX =
      SUBJECT.declare(
          "ctrl.moves.max",
          integer(0),
          "64",
          "Maximum number of chunk replicas that are repaired or moved concurrently.");
  public static final Setting<Integer> CTRL_MOVES_DISK_MAX =
      SUBJECT.declare(
          "ctrl.moves.disk.max",
          integer(1),
          "4",
          "Maximum number of replicas with data that are copied to one disk concurrently. If ctrl.moves.max is set, that is the default.");
  public static final Setting<Boolean> CTRL_REBALANCE =
      SUBJECT.declare(
          "ctrl.rebalance",
          flag(),
          "on",
          "Move replicas off failing or full disks and out of shared racks, balance replicas, and move the leaders of busy chunks to the primary's host.");
  public static final Setting<Boolean> CTRL_REMAKE =
      SUBJECT.declare(
          "ctrl.remake",
          flag("majority"),
          "majority",
          "Whether a chunk replica is rebuilt automatically when it alone differs from all the others.");
  public static final Setting<Boolean> CTRL_SHARED_HOSTS =
      SUBJECT.declare(
          "ctrl.shared.hosts", flag(), "off", "Allow two replicas of a chunk on one host.");
  public static final Setting<Double> CTRL_OVERCOMMIT =
      SUBJECT.declare(
          "ctrl.overcommit",
          factor(),
          "0",
          "Maximum ratio of provisioned bytes to a disk's size, for new volumes. 0 means no limit.");

  private CtrlKeys() {}
}
