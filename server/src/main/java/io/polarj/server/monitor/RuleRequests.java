package io.polarj.server.monitor;

import io.polarj.engine.error.EngineException;
import io.polarj.sql.audit.AuditClass;
import io.polarj.sql.audit.AuditLog;
import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.RuleTarget;
import io.polarj.sql.exec.statement.PlanHints;
import io.polarj.sql.metadata.rule.StatementRule;
import io.polarj.sql.protocol.ServerContext;
import io.polarj.sql.session.rule.RuleStatus;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A node's answers to the console's requests about statement rules. */
@NullMarked
public final class RuleRequests {
  /** The console waits for two seconds. */
  private static final int LOCK_WAIT_SECONDS = 1;

  public record Listing(List<RuleStatus> rules) {}

  /** {@code hints} is null if the node has cached no plan that reads a table. */
  public record Plan(PlanHints.@Nullable Result hints) {}

  /** Either the stored rule, which may have no effect, or why nothing has changed. */
  public record Outcome(@Nullable StatementRule rule, @Nullable String error) {}

  private RuleRequests() {}

  static Plan plan(MonitorCodec.ReadPlan request, ServerContext server) {
    return new Plan(
        server
            .engine()
            .rules()
            .hintsOfCachedPlan(orNull(request.schema()), request.digest())
            .filter(derived -> !derived.hints().isEmpty())
            .orElse(null));
  }

  static Outcome set(MonitorCodec.SetRule request, ServerContext server) {
    RuleTarget target =
        new RuleTarget(orNull(request.schema()), request.digest(), orNull(request.text()), null);
    try {
      StatementRule rule =
          StatementRule.empty(target.schema(), target.digest())
              .withHints(target.checkedHints(request.hints()))
              .withLimit(orNull(request.maxRunning()), orNull(request.maxQueued()))
              .withRefusal(request.refused());
      if (rule.hasEffect()) {
        target.requireMatchable(server.services());
      }
      server
          .engine()
          .rules()
          .change(target, stored -> rule.changedBy(true, stored.text()), true, LOCK_WAIT_SECONDS);
      audit(rule, server.services().sessions().audit());
      return new Outcome(rule, null);
    } catch (SqlException e) {
      return new Outcome(null, e.getMessage());
    } catch (EngineException e) {
      return new Outcome(null, EngineErrors.translated(e, "", "").getMessage());
    }
  }

  private static void audit(StatementRule rule, AuditLog log) {
    if (log.records(AuditClass.DDL)) {
      log.append(
          log.line("rule")
              .put("database", rule.schema())
              .put("digest", rule.digest())
              .put("effect", rule.effects()),
          false);
    }
  }

  private static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }

  private static @Nullable Long orNull(long number) {
    return number < 0 ? null : number;
  }
}
