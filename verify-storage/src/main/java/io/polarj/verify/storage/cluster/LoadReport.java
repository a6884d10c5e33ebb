package io.polarj.verify.storage.cluster;

import io.polarj.verify.storage.fault.RunTrace;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run under sustained writes.
 *
 * @param violation the violated invariant, or null
 */
@NullMarked
public record LoadReport(@Nullable String violation, long traceHash, String line, RunTrace trace) {}
