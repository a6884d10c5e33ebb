/**
 * PolarCtrl's state machine. {@link io.polarj.polarctrl.state.ControlPlane} is sans-I/O: it runs on
 * one loop, receives messages and ticks, and replies through the sinks that it was given. Only its
 * store waits for a disk.
 */
package io.polarj.polarctrl.state;
