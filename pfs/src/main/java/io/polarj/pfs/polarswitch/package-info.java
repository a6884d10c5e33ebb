/**
 * PolarSwitch routes a volume's reads and writes to the leaders of its chunks.
 *
 * <p>{@link io.polarj.pfs.polarswitch.PolarSwitch} accepts requests from any thread and passes them
 * to its event loop. There the sans-I/O {@code SwitchCore} splits them at chunk boundaries, sends
 * the pieces to the leaders, and retries under the same sequence number (S7) until they complete or
 * time out. Routes from PolarCtrl are cached, so I/O continues while PolarCtrl is down.
 */
package io.polarj.pfs.polarswitch;
