/** Tablespaces, the buffer pool, flushing and pending redo. */
package io.polarj.engine.buffer;
