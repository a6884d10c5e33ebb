/**
 * The memory accounting of statements, and collections that move to temporary files when their
 * memory runs out. A collection behaves the same in memory and on disk, including its order.
 */
package io.polarj.sql.spill;
