/** The messages between the replicas of a group, with their codec and transport. */
package io.polarj.storage.raft.message;
