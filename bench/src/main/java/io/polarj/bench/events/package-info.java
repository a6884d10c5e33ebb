/** Reports on one wide table of web events, for {@code polarj bench compare}. */
package io.polarj.bench.events;
