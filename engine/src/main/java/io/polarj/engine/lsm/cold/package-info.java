/** Extents in an object store, and their cache on a local disk. */
package io.polarj.engine.lsm.cold;
