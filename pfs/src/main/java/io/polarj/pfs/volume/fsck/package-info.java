/**
 * Verification and repair of a volume's metadata. {@link io.polarj.pfs.volume.fsck.Fsck} is the
 * entry point.
 */
package io.polarj.pfs.volume.fsck;
