package io.polarj.pfs.polarswitch.ring;

import io.polarj.pfs.polarswitch.SwitchSettings;

/**
 * Settings of a {@link SwitchDaemon}.
 *
 * @param maxClients the maximum number of concurrent sessions
 * @param ringsPerClient the number of rings per client, or 0 for one per four processors
 * @param bytesPerRing the size of each ring's shared data buffer
 */
public record DaemonSettings(
    int maxClients, int ringsPerClient, long bytesPerRing, SwitchSettings io) {
  static final int MAX_RINGS = 16;

  public static final DaemonSettings DEFAULT =
      new DaemonSettings(64, 0, 8 << 20, SwitchSettings.DEFAULT);

  public DaemonSettings {
    if (maxClients <= 0
        || ringsPerClient < 0
        || ringsPerClient > MAX_RINGS
        || bytesPerRing < RingArea.MAX_TRANSFER_BYTES
        || bytesPerRing > 1 << 30
        || bytesPerRing % RingArea.UNIT != 0) {
      throw new IllegalArgumentException(
          maxClients
              + " clients with "
              + ringsPerClient
              + " rings of "
              + bytesPerRing
              + " bytes each; the limit is "
              + MAX_RINGS
              + " rings of 1M to 1G");
    }
    if (ringsPerClient == 0) {
      ringsPerClient = Math.clamp(Runtime.getRuntime().availableProcessors() / 4, 1, MAX_RINGS);
    }
  }
}
