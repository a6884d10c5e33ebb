package io.polarj.pfs.volume.lock;

/**
 * A host's request for the lock.
 *
 * @param takeOver whether to take the volume from a live owner, instead of failing with its name
 * @param newestEpochIsMine whether the device writes under an epoch just granted only to this host,
 *     so that lock blocks of older epochs are dead and no lease is awaited
 */
public record LockRequest(
    HostIdentity host, boolean takeOver, boolean newestEpochIsMine, LockSettings settings) {
  /** A non-preemptive request, which fails if the owner is alive. */
  public static LockRequest nonPreemptive(HostIdentity host, LockSettings settings) {
    return new LockRequest(host, false, false, settings);
  }

  /** Raises the epoch first, and takes the volume over. */
  public static LockRequest takingOver(HostIdentity host, LockSettings settings) {
    return new LockRequest(host, true, false, settings);
  }

  /** For a host that has just been granted a new epoch. */
  public static LockRequest withNewEpoch(HostIdentity host, LockSettings settings) {
    return new LockRequest(host, true, true, settings);
  }
}
