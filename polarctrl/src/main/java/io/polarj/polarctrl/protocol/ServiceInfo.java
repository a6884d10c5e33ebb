package io.polarj.polarctrl.protocol;

import io.polarj.platform.net.Address;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A database node or PolarSwitch as it sees itself. Numbers that do not apply are 0.
 *
 * @param name unique in the cluster
 * @param incarnation differs between starts
 * @param address where its clients connect (SQL for a database node)
 * @param replicationPort where replicas and standbys connect
 * @param durableLsn end of its durable redo
 * @param appliedLsn end of the redo it has applied
 * @param epoch the writer epoch it works under
 * @param state one word for people, such as {@code running} or {@code recovering}
 * @param details further figures for {@code polarj status}, by snake_case name
 */
public record ServiceInfo(
    String name,
    ServiceKind kind,
    long incarnation,
    Address address,
    int replicationPort,
    long volume,
    long durableLsn,
    long appliedLsn,
    long epoch,
    String state,
    Map<String, String> details) {
  /** The detail in which a volume's writer reports the code of its database's format level. */
  public static final String FORMAT_LEVEL = "format_level";

  /** The detail in which a volume's writer reports the failure domain of its host. */
  public static final String WRITER_DOMAIN = "writer_domain";

  /** The detail of a writer whose redo, pages or checkpoint are refused for lack of space. */
  public static final String OVERWRITES_REFUSED = "overwrites_refused";

  /**
   * The detail with the bytes that can be written before space is low: to a page server's disk, or
   * to a primary's smallest share of a disk.
   */
  public static final String SPARE_BYTES = "spare_bytes";

  /** The detail of a node that may sleep: the wall-clock time of its next work, in milliseconds. */
  public static final String IDLE_UNTIL = "idle_until";

  /** The state of a log node or page server that is a member of the log and works. */
  public static final String SERVING = "serving";

  /** The state of a page server that serves reads, but stores nothing. */
  public static final String OUT_OF_SPACE = "out of space";

  /** The state of one that holds no data and can replace a lost member. */
  public static final String SPARE = "spare";

  /** The details of a log member: its ID, its zone, and how full a log node is. */
  public static final String MEMBER_ID = "member_id";

  public static final String ZONE = "zone";
  public static final String USED_PERCENT = "used_percent";

  public ServiceInfo {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(address, "address");
    Objects.requireNonNull(state, "state");
    details = Collections.unmodifiableMap(new TreeMap<>(details));
  }

  public ServiceInfo withDetail(String key, String value) {
    Map<String, String> all = new TreeMap<>(details);
    all.put(key, value);
    return new ServiceInfo(
        name,
        kind,
        incarnation,
        address,
        replicationPort,
        volume,
        durableLsn,
        appliedLsn,
        epoch,
        state,
        all);
  }

  public ServiceInfo withName(String other) {
    return new ServiceInfo(
        other,
        kind,
        incarnation,
        address,
        replicationPort,
        volume,
        durableLsn,
        appliedLsn,
        epoch,
        state,
        details);
  }
}
