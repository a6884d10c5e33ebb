/** The memtables and levels of a tree, the manifest that lists them, and reads across them. */
package io.polarj.engine.lsm.level;
