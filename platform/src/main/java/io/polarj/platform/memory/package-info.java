/** Large off-heap memory. */
package io.polarj.platform.memory;
