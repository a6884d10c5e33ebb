/** The primary's side of the log: recovery and quorum writes. */
package io.polarj.logstore.writer;
