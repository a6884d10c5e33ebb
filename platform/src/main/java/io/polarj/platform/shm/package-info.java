/**
 * Shared memory and cross-process wake-ups, on which rings between the processes of one host are
 * built. Linux only.
 */
package io.polarj.platform.shm;
