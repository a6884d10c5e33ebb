package io.polarj.server.node;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.platform.FormatLevel;
import io.polarj.server.config.Settings;
import io.polarj.server.config.UndoKeys;
import io.polarj.sql.metadata.variable.GlobalVariables;
import io.polarj.sql.metadata.variable.RetentionVariables;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the settings of the recycle bin and the flashback window to a node and its primaries. */
@NullMarked
final class RetentionSetup {
  private static final Logger LOG = LoggerFactory.getLogger(RetentionSetup.class);

  private final GlobalVariables globals;
  private final boolean wanted;

  RetentionSetup(Settings settings, GlobalVariables globals) {
    this.globals = globals;
    long recycle = Math.ceilDiv(settings.get(UndoKeys.RECYCLE_RETENTION).toMillis(), 1000);
    long flashback = Math.ceilDiv(settings.get(UndoKeys.FLASHBACK_WINDOW).toMillis(), 1000);
    wanted = recycle > 0 || flashback > 0;
    globals.define(RetentionVariables.RECYCLE_SECONDS.name(), recycle);
    globals.define(RetentionVariables.FLASHBACK_SECONDS.name(), flashback);
    globals.define(
        RetentionVariables.FLASHBACK_BYTES.name(), settings.get(UndoKeys.FLASHBACK_SIZE_MAX));
  }

  /** Call it after the persisted variables are loaded, and before the engine runs any statement. */
  void applyTo(PrimaryEngine engine) {
    if (wanted && !engine.formatLevel().atLeast(FormatLevel.V0_4)) {
      LOG.error(
          "recycle.retention and flashback.window have no effect until you run `polarj upgrade finalize`");
    }
    try {
      globals.applyRetention(engine);
    } catch (EngineException.NoSpace e) {
      LOG.warn("flashback.window takes effect when there is free space: {}", e.getMessage());
    }
    engine.jobs().retention().start(() -> globals.applyRetention(engine));
  }
}
