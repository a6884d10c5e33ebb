/** Immutable extents, and the sorted runs that they form. */
package io.polarj.engine.lsm.extent;
