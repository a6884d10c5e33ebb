/** Key ranges in memory that take the place of B+tree leaves for row locks. */
package io.polarj.engine.lsm.lock;
