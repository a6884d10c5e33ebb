package io.polarj.pfs.device;

import org.jspecify.annotations.NullMarked;

/** The transfers that a {@link VolumeDevice} offers. */
@NullMarked
public enum IoKind {
  READ,
  READ_AS_OF_REFRESH,
  WRITE,
  WRITE_IN_ORDER;

  public boolean isWrite() {
    return this == WRITE || this == WRITE_IN_ORDER;
  }
}
