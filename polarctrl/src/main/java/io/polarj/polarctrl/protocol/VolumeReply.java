package io.polarj.polarctrl.protocol;

import java.util.Objects;

/**
 * The current record of a volume.
 *
 * @param warning for the client that created or grew it, or empty
 */
public record VolumeReply(long requestId, VolumeInfo volume, String warning) implements CtrlReply {
  public VolumeReply(long requestId, VolumeInfo volume) {
    this(requestId, volume, "");
  }

  public VolumeReply {
    Objects.requireNonNull(volume, "volume");
    Objects.requireNonNull(warning, "warning");
  }
}
