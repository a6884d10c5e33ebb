/** Runs the shipping protocol on real volumes and threads, for a source and for a standby. */
package io.polarj.replication.standby;
