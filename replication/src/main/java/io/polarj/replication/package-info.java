/**
 * Physical replication over shared storage. The primary announces its durable LSN. Replicas read
 * the redo from the volume, apply it and acknowledge their position. See README.md.
 */
package io.polarj.replication;
