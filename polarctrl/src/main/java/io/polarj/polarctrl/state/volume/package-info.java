/** Volumes: their creation, routes, writers, snapshots, clones and recovery. Sans-I/O. */
package io.polarj.polarctrl.state.volume;
