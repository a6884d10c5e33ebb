package io.polarj.backup.store;

import java.io.IOException;

/** A target that was in use has lost its {@link ObjectStore#MARKER}. */
public final class MissingTargetException extends IOException {
  private static final long serialVersionUID = 1;

  public MissingTargetException(String location) {
    super(
        ("%s has lost its object %s; check that the target is mounted. If it was emptied on purpose,"
                + " run `polarj backup create --init`")
            .formatted(location, ObjectStore.MARKER));
  }
}
