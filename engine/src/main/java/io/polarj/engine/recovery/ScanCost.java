package io.polarj.engine.recovery;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * The work of recovery's scan of the log.
 *
 * @param groups the redo groups that were parsed
 * @param adoptedBytes the redo that a replica handed over with its summary, and that was not parsed
 */
@NullMarked
public record ScanCost(Duration time, long groups, long adoptedBytes) {}
