/**
 * Elects the host that mounts a volume read-write, by Disk Paxos on the volume's Paxos file and a
 * lease. {@link io.polarj.pfs.volume.lock.VolumeLock} is the entry point, and the protocol is
 * sans-I/O.
 *
 * <p>A process that wants to write picks an unused host ID, and its device writes under the current
 * epoch. Only the winner of the lock raises the epoch, which fences former owners. A live owner
 * keeps the volume unless a takeover is requested, which raises the epoch first. Lock blocks from
 * before a vacant epoch, as in a clone or a restored volume, are dead. A failed mount releases both
 * lock and epoch.
 */
package io.polarj.pfs.volume.lock;
