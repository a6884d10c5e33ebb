/** Decides from the contents of a target when to back up, prune and verify. */
package io.polarj.backup.schedule;
