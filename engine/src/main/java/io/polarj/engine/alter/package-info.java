/** Index builds and table rebuilds that run beside reads and writes. */
package io.polarj.engine.alter;
