/** Connects a standby cluster to its source through the SQL port, and sets a standby up. */
package io.polarj.server.standby;
