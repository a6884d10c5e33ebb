package io.polarj.server.node;

import io.polarj.engine.api.BinlogSettings;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.platform.FormatLevel;
import io.polarj.server.config.BinlogKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.sql.metadata.variable.BinlogVariables;
import io.polarj.sql.metadata.variable.GlobalVariables;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the settings of the binary log to a node's variables and to each primary that it runs.
 */
final class BinlogSetup {
  private static final Logger LOG = LoggerFactory.getLogger(BinlogSetup.class);
  private static final int DEFAULT_VOLUME_FRACTION = 10;

  private final boolean wanted;
  private final GlobalVariables globals;

  BinlogSetup(Settings settings, GlobalVariables globals) {
    this.globals = globals;
    wanted = settings.get(BinlogKeys.BINLOG);
    long maxBytes = settings.get(BinlogKeys.BINLOG_SIZE_MAX);
    globals.define(
        BinlogVariables.EXPIRE_SECONDS.name(),
        Math.ceilDiv(settings.get(BinlogKeys.BINLOG_RETENTION).toMillis(), 1000));
    globals.define(
        BinlogVariables.TOTAL_BYTES.name(),
        maxBytes > 0 ? maxBytes : settings.volumeBytes() / DEFAULT_VOLUME_FRACTION);
  }

  /** Call it before the engine runs any statement. */
  void applyTo(PrimaryEngine engine) {
    try {
      if (!wanted) {
        engine.binlog().turnOff();
      } else if (engine.formatLevel().atLeast(FormatLevel.V0_3)) {
        engine.binlog().turnOn(() -> limits(engine));
      } else {
        LOG.error(
            "binlog = on has no effect yet: run `polarj upgrade finalize`, then restart or switch over the primary");
      }
    } catch (EngineException.NoSpace e) {
      throw new StartException(
          "cannot turn the binary log %s: %s; free some space under the previous setting first"
              .formatted(wanted ? "on" : "off", e.getMessage()),
          e);
    }
  }

  private BinlogSettings limits(PrimaryEngine engine) {
    globals.follow(engine.catalog()); // No file may expire before the persisted limits apply.
    return BinlogVariables.limits(globals.values());
  }
}
