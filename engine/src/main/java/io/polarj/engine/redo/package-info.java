/** The redo log: its format, buffer, writer, files and reader. */
package io.polarj.engine.redo;
