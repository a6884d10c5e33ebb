/** The protocol that ships a base copy and redo to a standby, as sans-I/O state machines. */
package io.polarj.replication.shipping;
