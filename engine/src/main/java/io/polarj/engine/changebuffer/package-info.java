/** Defers changes of uncached secondary index leaves, and shows them to readers in shadow pages. */
package io.polarj.engine.changebuffer;
