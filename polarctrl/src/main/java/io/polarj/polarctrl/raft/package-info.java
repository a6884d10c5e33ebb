/**
 * The built-in store: PolarCtrl's instances replicate their state among themselves with Apache
 * Ratis. {@link io.polarj.polarctrl.raft.ReplicatedStore} describes the design.
 */
package io.polarj.polarctrl.raft;
