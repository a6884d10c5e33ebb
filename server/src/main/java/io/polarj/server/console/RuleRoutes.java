package io.polarj.server.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.polarctrl.admin.Answer;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.server.monitor.MonitorCodec;
import io.polarj.server.monitor.RuleRequests;
import io.polarj.sql.exec.RuleTarget;
import io.polarj.sql.exec.statement.PlanHints;
import io.polarj.sql.metadata.rule.StatementRule;
import io.polarj.sql.parse.RuleHints;
import io.polarj.sql.session.rule.RuleStatus;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import org.jspecify.annotations.NullMarked;

/** Lists and changes the statement rules of an instance. Thread-safe. */
@NullMarked
record RuleRoutes(WatchedInstance instance) {
  private static final int MAX_SCHEMA_CHARS = 64;
  private static final int MAX_TEXT_CHARS = 1100;
  private static final Set<String> FIELDS =
      Set.of("schema", "digest", "text", "hints", "maxRunning", "maxQueued", "refused");

  /** The rules of the first node that answers, with the counters of all. */
  Answer list() throws IOException {
    Map<String, RuleStatus> totals = new LinkedHashMap<>();
    Optional<DatabaseProbe> probe = instance.probe();
    for (DatabaseProbe.Node node :
        probe.isPresent() ? instance.nodes() : List.<DatabaseProbe.Node>of()) {
      probe
          .get()
          .askAboutRules(node, MonitorCodec.ReadRules::new, RuleRequests.Listing.class)
          .ifPresent(listing ->
              listing
                  .rules()
                  .forEach(each -> totals.merge(each.rule().key(), each, RuleRoutes::sum)));
    }
    return Answer.json(200, List.copyOf(totals.values()));
  }

  private static RuleStatus sum(RuleStatus first, RuleStatus second) {
    return new RuleStatus(
        first.rule(),
        first.hits() + second.hits(),
        first.rejected() + second.rejected(),
        first.running() + second.running(),
        first.queued() + second.queued());
  }

  /**
   * The hints of a cached plan. The proxy sends reads to replicas, so each node is asked, and any
   * of them may know that the plan is not safe to pin.
   */
  Answer plan(JsonNode query) throws IOException {
    String schema = text(query, "schema", MAX_SCHEMA_CHARS);
    String digest = digest(query);
    DatabaseProbe probe = instance.requireAwake();
    Map<String, PlanHints.Result> plans = new LinkedHashMap<>();
    for (DatabaseProbe.Node node : instance.nodes()) {
      probe
          .askAboutRules(
              node, id -> new MonitorCodec.ReadPlan(id, schema, digest), RuleRequests.Plan.class)
          .map(RuleRequests.Plan::hints)
          .ifPresent(plan -> plans.put(node.row().name(), plan));
    }
    if (plans.isEmpty()) {
      throw new RefusedException(
          CtrlStatus.NOT_FOUND,
          "no node has cached a plan that reads a table for this digest; run the statement first");
    }
    Map.Entry<String, PlanHints.Result> first = plans.entrySet().iterator().next();
    PlanHints.Result plan = first.getValue();
    String refusal = plan.refusalAfter(plans.values());
    if (refusal != null) {
      throw new RefusedException(CtrlStatus.INVALID, refusal);
    }
    return Answer.json(
        200, Map.of("node", first.getKey(), "hints", plan.hints(), "unpinned", plan.unpinned()));
  }

  Answer set(JsonNode body) throws IOException {
    JsonNode refused = body.path("refused");
    if (!body.propertyStream().allMatch(field -> FIELDS.contains(field.getKey()))
        || !(refused.isBoolean() || isAbsent(refused))) {
      throw invalid("digest, and any of schema, text, hints, maxRunning, maxQueued, refused: true");
    }
    String schema = text(body, "schema", MAX_SCHEMA_CHARS);
    String digest = digest(body);
    String text = text(body, "text", MAX_TEXT_CHARS);
    String hints = text(body, "hints", RuleHints.MAX_LENGTH);
    long running = number(body, "maxRunning");
    long queued = number(body, "maxQueued");
    RuleRequests.Outcome outcome =
        askPrimary(id ->
            new MonitorCodec.SetRule(
                id, schema, digest, text, hints, running, queued, refused.asBoolean()));
    StatementRule rule = outcome.rule();
    if (rule == null) {
      throw new RefusedException(CtrlStatus.INVALID, outcome.error());
    }
    String summary =
        "Statement rule "
            + rule.title()
            + " "
            + (rule.hasEffect() ? rule.effects() : "was dropped");
    Event event =
        Event.unique(
            System.currentTimeMillis(), Event.Kind.DDL, Event.Severity.INFO, summary, text);
    instance.history().add(History.Part.DDL, event);
    return Answer.json(200, event);
  }

  private RuleRequests.Outcome askPrimary(LongFunction<MonitorCodec.Request> request)
      throws IOException {
    DatabaseProbe probe = instance.requireAwake();
    DatabaseProbe.Node primary =
        instance.nodes().stream()
            .filter(node -> node.row().takesWrites() && node.knowsRules())
            .findAny()
            .orElseThrow(() ->
                new RefusedException(
                    CtrlStatus.INVALID, "a rule needs a serving primary of release 0.7 or later"));
    return probe
        .askAboutRules(primary, request, RuleRequests.Outcome.class)
        .orElseThrow(() ->
            new RefusedException(
                CtrlStatus.TIMED_OUT, "the primary did not answer; check whether it has the rule"));
  }

  private static String digest(JsonNode request) {
    String digest = request.path("digest").asText();
    if (!RuleTarget.isDigest(digest)) {
      throw invalid("digest as 64 hexadecimal digits");
    }
    return digest.toLowerCase(Locale.ROOT);
  }

  private static String text(JsonNode request, String field, int maxChars) {
    JsonNode value = request.path(field);
    if (isAbsent(value)) {
      return "";
    }
    if (!value.isTextual() || value.asText().length() > maxChars) {
      throw invalid(field + " as a string of at most " + maxChars + " characters");
    }
    return value.asText();
  }

  private static long number(JsonNode request, String field) {
    JsonNode value = request.path(field);
    if (isAbsent(value)) {
      return -1;
    }
    if (!value.isInt() || value.asInt() < 0) {
      throw invalid(field + " as a whole number");
    }
    return value.asInt();
  }

  private static boolean isAbsent(JsonNode value) {
    return value.isMissingNode() || value.isNull();
  }

  private static RefusedException invalid(String expected) {
    return new RefusedException(CtrlStatus.INVALID, "send " + expected);
  }
}
