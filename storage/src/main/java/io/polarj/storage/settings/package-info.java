/** Builds and modifies settings records by component name. */
package io.polarj.storage.settings;
