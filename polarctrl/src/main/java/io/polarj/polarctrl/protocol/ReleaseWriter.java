package io.polarj.polarctrl.protocol;

import java.util.Objects;

/** Releases the lease, so that the next writer need not wait for it to expire. */
public record ReleaseWriter(long requestId, long volume, String owner, long epoch)
    implements CtrlRequest {
  public ReleaseWriter {
    Objects.requireNonNull(owner, "owner");
  }
}
