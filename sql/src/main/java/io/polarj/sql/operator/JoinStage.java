package io.polarj.sql.operator;

import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * What the planner expects of the step that adds one input to a join. The ids of inputs are the
 * same in every plan of a statement, on rows and on batches.
 *
 * @param left the inputs that have been joined before
 * @param link the added input, and those that its conditions read
 * @param lookupCost the work of one lookup, or 0 if the step makes none
 */
@NullMarked
public record JoinStage(
    Set<Long> left,
    double leftRows,
    long input,
    double inputRows,
    Set<Long> link,
    double rows,
    double lookupCost) {}
