/**
 * A replica's log: its entries and hard state, the {@link RaftLog} that stores them, and the {@link
 * Journal} that mirrors it in memory.
 */
package io.polarj.storage.raft.log;
