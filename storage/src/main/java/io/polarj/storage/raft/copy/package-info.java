/** Full copies: state transfer to a replica that cannot catch up from the log. */
package io.polarj.storage.raft.copy;
