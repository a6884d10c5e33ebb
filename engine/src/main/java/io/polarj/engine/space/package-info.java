/** Page allocation, the volume's reserve, and the shrinking of tablespaces. */
package io.polarj.engine.space;
