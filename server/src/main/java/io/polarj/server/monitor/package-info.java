/** The statistics and sessions that a database node reports to the console. */
package io.polarj.server.monitor;
