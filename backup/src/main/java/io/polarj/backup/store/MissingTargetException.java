package io.polarj.backup.store;

import java.io.IOException;

/**
 * A store that was in use has lost its {@link ObjectStore#MARKER}, or another store is in its
 * place.
 */
public final class MissingTargetException extends IOException {
  private static final long serialVersionUID = 1;

  public MissingTargetException(String location) {
    super(describe(location, false));
  }

  /** {@code command} accepts the location as it is now. */
  public MissingTargetException(String location, boolean replaced, String command) {
    super(
        "%s. If it was %s on purpose, run `%s`"
            .formatted(describe(location, replaced), replaced ? "replaced" : "emptied", command));
  }

  private static String describe(String location, boolean replaced) {
    return location
        + (replaced
            ? " is not the store that this cluster has used there"
            : " has lost its object " + ObjectStore.MARKER)
        + "; check that the target is mounted";
  }
}
