/**
 * LSM trees: the index structure of tables with ENGINE=XENGINE. {@link
 * io.polarj.engine.lsm.LsmTrees} holds the trees of a node, and {@link
 * io.polarj.engine.lsm.LsmTree} is the store of one index.
 *
 * <p>{@code Levels} is the sorted map over a {@code Shape}: memtables, and sorted runs of extents
 * that the {@code Manifest} lists. {@code Block}, {@code ExtentIndex} and {@code ExtentPages} are
 * the format of an extent. {@code LockLeaves} gives row locks their slots. {@code TreeMaintenance}
 * flushes, compacts and releases.
 */
package io.polarj.engine.lsm;
