package io.polarj.sql.metadata.variable;

import static io.polarj.sql.metadata.variable.SystemVariable.implemented;
import static io.polarj.sql.metadata.variable.VariableScope.GLOBAL;
import static io.polarj.sql.metadata.variable.VariableTypes.atLeast;
import static io.polarj.sql.metadata.variable.VariableTypes.integer;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.Flashback;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The limits of the recycle bin and of the flashback window. Each is off at 0. */
@NullMarked
public final class RetentionVariables {
  private static final long MAX_SECONDS = Duration.ofDays(365).toSeconds();

  public static final SystemVariable<Long> RECYCLE_SECONDS =
      implemented("polarj_recycle_retention", GLOBAL, integer(0, MAX_SECONDS), 0L);
  public static final SystemVariable<Long> FLASHBACK_SECONDS =
      implemented("polarj_flashback_window", GLOBAL, integer(0, MAX_SECONDS), 0L);
  public static final SystemVariable<Long> FLASHBACK_BYTES =
      implemented("polarj_flashback_size_max", GLOBAL, atLeast(0), 0L);

  public static final List<SystemVariable<?>> ALL =
      List.of(RECYCLE_SECONDS, FLASHBACK_SECONDS, FLASHBACK_BYTES);

  private RetentionVariables() {}

  static void apply(VariableValues globals, Engine primary) {
    primary.ddl().recycleBin().retention(Duration.ofSeconds(globals.get(RECYCLE_SECONDS)));
    Duration window = Duration.ofSeconds(globals.get(FLASHBACK_SECONDS));
    primary.flashback().configure(new Flashback.Limits(window, globals.get(FLASHBACK_BYTES)));
  }
}
