/** Database time, in which the engine measures retentions, and its stored history. */
package io.polarj.engine.clock;
