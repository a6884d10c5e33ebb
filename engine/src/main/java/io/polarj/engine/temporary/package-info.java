/** Temporary tables: private to a session and kept in the heap, without pages, locks or redo. */
package io.polarj.engine.temporary;
