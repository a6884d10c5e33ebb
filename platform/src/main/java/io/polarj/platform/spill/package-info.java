/** Local temporary files and external sorting, for work that does not fit in memory. */
package io.polarj.platform.spill;
