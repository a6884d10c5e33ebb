/** The messages between a primary and its replicas, and their codec. */
package io.polarj.replication.protocol;
