/** The injectable source of time, and the record of a wall clock's steps. */
package io.polarj.platform.clock;
