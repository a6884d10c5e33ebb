/** The binary log: publishes the events of committed transactions from undo, and stores them. */
package io.polarj.engine.binlog;
