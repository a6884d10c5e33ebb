/** The flashback window: the times of commits, and reads of tables at a past time. */
package io.polarj.engine.history;
