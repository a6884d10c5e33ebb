/**
 * The accounting of all memory that clients make a process hold. A structure has an {@link
 * io.polarj.sql.memory.Allocation} in the memory of its connection, which draws on the pool of the
 * process.
 */
package io.polarj.sql.memory;
