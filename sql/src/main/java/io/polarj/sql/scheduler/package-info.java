/** Runs the scheduled events of the primary. */
package io.polarj.sql.scheduler;
