/** Base copies and page-parallel redo replay, without a buffer pool or transactions. */
package io.polarj.engine.replay;
