/** The formats of records, blocks and block indexes, and their caches. */
package io.polarj.engine.lsm.block;
