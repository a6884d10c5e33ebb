/** Finds the pages that a crash left neither used nor free, and frees them. */
package io.polarj.engine.reclaim;
