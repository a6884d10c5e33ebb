/** Histories of client operations and their linearizability checker. */
package io.polarj.verify.storage.history;
