/** Event loops, on which the protocol state machines run. */
package io.polarj.platform.loop;
