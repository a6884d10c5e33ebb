/** Background threads that retry or fail their node, and never end silently. */
package io.polarj.engine.background;
