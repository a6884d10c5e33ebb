/** Clocks, event loops, disks, networks and native calls. See the module's README. */
package io.polarj.platform;
