package io.polarj.sql.session.rule;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.CatalogObjects;
import io.polarj.sql.metadata.rule.StatementRule;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.monitor.StatementDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The statement rules that are in force on a node. They follow the catalog, and DDL returns only
 * when every serving replica has its change. A statement is matched before it is planned, so a
 * refused or queued one takes no lock. Without any rule, no digest is computed. Thread-safe.
 */
@NullMarked
public final class NodeRules {
  /** A team cannot escape the operator's rule for all databases with a rule of its own. */
  private static final Comparator<ActiveRule> PRECEDENCE =
      Comparator.comparing((ActiveRule active) -> !active.rule().byOperator())
          .thenComparing(active -> active.rule().schema() == null);

  private record Loaded(CatalogObjects source, Map<String, List<ActiveRule>> byDigest) {}

  private final Catalog catalog;
  private volatile Loaded loaded = new Loaded(CatalogObjects.NONE, Map.of());

  public NodeRules(Catalog catalog) {
    this.catalog = catalog;
  }

  /**
   * Applies the statement's rule, if any: throws, or waits for a turn. The caller must close the
   * result when the statement has ended.
   *
   * @param beforeWaiting gets the rule's hints, and sets the statement's time limit
   */
  public Admission admit(
      Session session, Supplier<StatementDigest> digest, Consumer<String> beforeWaiting) {
    ActiveRule active = match(session, digest);
    return active == null ? Admission.NO_RULE : active.admit(session, beforeWaiting);
  }

  /** The rule that would apply to a statement of the session, or null. */
  public @Nullable StatementRule find(Session session, Supplier<StatementDigest> digest) {
    ActiveRule active = match(session, digest);
    return active == null ? null : active.rule();
  }

  public List<RuleStatus> list() {
    return all(current())
        .map(ActiveRule::status)
        .sorted(Comparator.comparing(status -> status.rule().key()))
        .toList();
  }

  private @Nullable ActiveRule match(Session session, Supplier<StatementDigest> digests) {
    Map<String, List<ActiveRule>> byDigest = current().byDigest();
    if (byDigest.isEmpty() || session.writes().replicating()) {
      return null;
    }
    StatementDigest digest = digests.get();
    for (ActiveRule active : byDigest.getOrDefault(digest.hash(), List.of())) {
      StatementRule rule = active.rule();
      if ((rule.schema() == null || rule.schema().equals(digest.schema()))
          && (rule.byOperator() || !isOperatorOfInstance(session))) {
        // A rule with a text was checked when it was stored.
        return rule.text() == null && StatementRule.exempts(digest.text()) ? null : active;
      }
    }
    return null;
  }

  private static boolean isOperatorOfInstance(Session session) {
    return session.services().globals().confined() && !session.security().isConfined();
  }

  private Loaded current() {
    CatalogObjects objects = catalog.knownObjects();
    Loaded known = loaded;
    return objects == null || objects == known.source() ? known : reload();
  }

  /** A changed rule keeps its counters and its queue. */
  private synchronized Loaded reload() {
    CatalogObjects objects = catalog.knownObjects();
    if (objects == null || objects == loaded.source()) {
      return loaded;
    }
    Map<String, ActiveRule> previous = new HashMap<>();
    all(loaded).forEach(active -> previous.put(active.rule().key(), active));
    Map<String, List<ActiveRule>> byDigest = new HashMap<>();
    for (StatementRule rule : StatementRule.allIn(objects)) {
      ActiveRule active = previous.remove(rule.key());
      if (active == null) {
        active = new ActiveRule(rule, this::current);
      }
      active.change(rule);
      byDigest.computeIfAbsent(rule.digest(), _ -> new ArrayList<>(1)).add(active);
    }
    byDigest.values().forEach(rules -> rules.sort(PRECEDENCE));
    for (ActiveRule dropped : previous.values()) {
      dropped.change(StatementRule.empty(dropped.rule().schema(), dropped.rule().digest()));
    }
    loaded = new Loaded(objects, byDigest);
    return loaded;
  }

  private static Stream<ActiveRule> all(Loaded rules) {
    return rules.byDigest().values().stream().flatMap(List::stream);
  }
}
