/**
 * The storage of a database in log mode: redo on six log nodes, and pages on page servers. It
 * connects the engine's threads to the sans-I/O roles of the module {@code logstore}.
 */
package io.polarj.engine.logservice;
