package io.polarj.server.node;

import io.polarj.platform.FormatLevel;
import io.polarj.replication.shipping.AttachedStandby;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The format levels that a source's standbys read. A standby announces its level on every
 * connection and after every change. Release 0.2 never does. Thread-safe.
 */
final class StandbyLevels {
  private final Map<String, FormatLevel> announced = new ConcurrentHashMap<>();

  void announce(String standby, FormatLevel level) {
    announced.put(standby, level);
  }

  FormatLevel of(AttachedStandby standby) {
    return announced.getOrDefault(standby.name(), FormatLevel.V0_2);
  }

  /** The highest level that all of them read. */
  FormatLevel common(List<AttachedStandby> standbys) {
    return standbys.stream().map(this::of).reduce(FormatLevel.NEWEST, FormatLevel::min);
  }
}
