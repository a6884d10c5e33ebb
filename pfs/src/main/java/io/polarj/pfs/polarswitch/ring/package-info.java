/**
 * PolarSwitch as a per-host daemon that other processes reach through shared memory.
 *
 * <pre>
 * DaemonDevice → RingClient ──requests, data──► ServedClient → PolarSwitch → leaders of the chunks
 *      in the client's process   ◄──replies────   in the SwitchDaemon's process
 * </pre>
 *
 * <p>A client ({@code DaemonClient}) has one session ({@code DaemonSession}) with one PolarSwitch.
 * It may have several rings, each with its own {@code RingClient}, {@code RingArea} and {@code
 * ServedClient}, so that groups of threads can read independently.
 *
 * <p>{@code RingClient} and {@code ServedClient} implement the protocol and are sans-I/O. {@code
 * RingArea} is the memory they share. Invariants:
 *
 * <ul>
 *   <li>INV-RING-1: a request keeps its buffer until the client has seen the reply. If the daemon
 *       dies, the request is retried through the next one, in order and with the same client ID
 *       (S7).
 *   <li>INV-RING-2: a request's shared memory is never reused while the peer may still access it.
 *   <li>INV-RING-3: data read from shared memory is copied and validated before use.
 *   <li>INV-RING-4: all writes use the client's first ring.
 * </ul>
 */
package io.polarj.pfs.polarswitch.ring;
