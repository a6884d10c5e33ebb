/**
 * B+trees over byte keys and byte values. {@link io.polarj.engine.btree.BTree} is the entry point
 * and describes the latching protocol.
 *
 * <p>{@code NodeLayout} is the page format. {@code NodeSearch} reads a page, and {@code NodeEdit}
 * and {@code NodeImage} change one. {@code TreeSearch} descends, {@code TreeWrite} changes one key,
 * {@code TreeSplit} and {@code TreeMerge} change the structure, and {@code OverflowChain} stores
 * long values.
 */
package io.polarj.engine.btree;
