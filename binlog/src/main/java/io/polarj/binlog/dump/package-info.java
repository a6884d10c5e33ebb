/** Turns a consumer's request into the stream of events that it receives. */
package io.polarj.binlog.dump;
