/** The exceptions that the engine throws to its callers. */
package io.polarj.engine.error;
