package io.polarj.sql.catalog.system;

import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.rule.StatementRule;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.rule.NodeRules;
import io.polarj.sql.session.rule.RuleStatus;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The rows of information_schema.POLARJ_STATEMENT_RULES, with this node's counters. */
@NullMarked
record RuleViews(NodeRules rules) {
  VirtualTable table() {
    return VirtualTable.named("POLARJ_STATEMENT_RULES").namedRows(this::rows);
  }

  private Stream<Row> rows(Session session) {
    boolean visible =
        session
            .privileges()
            .allowsGlobal(Privilege.PROCESS, Privilege.SUPER, Privilege.SYSTEM_VARIABLES_ADMIN);
    return visible ? rules.list().stream().map(RuleViews::row) : Stream.empty();
  }

  private static Row row(RuleStatus status) {
    StatementRule rule = status.rule();
    boolean limited = rule.maxRunning() > 0;
    return Row.of("DB", rule.schema())
        .and("DIGEST", rule.digest())
        .and("DIGEST_TEXT", rule.text())
        .and("HINTS", rule.hints().isEmpty() ? null : rule.hints())
        .and("MAX_RUNNING", limited ? rule.maxRunning() : null)
        .and("MAX_QUEUED", limited ? rule.maxQueued() : null)
        .and("REFUSED", rule.refused())
        .and("BY_OPERATOR", rule.byOperator())
        .and("HITS", status.hits())
        .and("REJECTED", status.rejected())
        .and("RUNNING", status.running())
        .and("QUEUED", status.queued());
  }
}
