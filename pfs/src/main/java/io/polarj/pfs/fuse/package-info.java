/** Exposes a volume as a host directory through FUSE, for unmodified programs. */
package io.polarj.pfs.fuse;
