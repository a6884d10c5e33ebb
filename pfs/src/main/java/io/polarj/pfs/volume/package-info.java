/**
 * A PolarFS volume as a file system: mkfs, mounts and files. It builds on {@code format} (the
 * on-disk structures), {@code meta} (their in-memory form) and {@code journal}.
 */
package io.polarj.pfs.volume;
