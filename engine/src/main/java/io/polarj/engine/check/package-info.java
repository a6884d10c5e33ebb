/** The consistency check of all stored data. */
package io.polarj.engine.check;
