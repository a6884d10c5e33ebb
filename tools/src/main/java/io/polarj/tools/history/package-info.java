/**
 * Fault campaigns on one host and on three: list-append transactions on real processes, and the
 * checker of their history.
 */
package io.polarj.tools.history;
