/** Index builds and table rebuilds that run concurrently with reads and writes. */
package io.polarj.engine.alter;
