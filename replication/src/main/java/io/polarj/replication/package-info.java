/**
 * Physical replication over shared storage. The primary announces its durable LSN. Replicas apply
 * the redo up to there and acknowledge their position. See README.md.
 */
package io.polarj.replication;
