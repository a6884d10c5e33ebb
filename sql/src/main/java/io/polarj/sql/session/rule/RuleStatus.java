package io.polarj.sql.session.rule;

import io.polarj.sql.metadata.rule.StatementRule;
import org.jspecify.annotations.NullMarked;

/**
 * A rule and its effect on one node, since the node has known it.
 *
 * @param hits the statements that have matched
 * @param rejected those that were refused, found the queue full or waited too long
 */
@NullMarked
public record RuleStatus(StatementRule rule, long hits, long rejected, int running, int queued) {}
