/** The injectable source of time. */
package io.polarj.platform.clock;
