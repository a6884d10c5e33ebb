/**
 * The keys of SPATIAL indexes. A value's {@link io.polarj.engine.codec.spatial.Envelope} is covered
 * by a few quadtree cells, and each cell is one entry.
 *
 * <p>Keys are recomputed from rows by reads, rollbacks and purge, so these computations are a
 * stored format. They use no library, and only arithmetic that gives the same bits on every
 * platform.
 */
package io.polarj.engine.codec.spatial;
