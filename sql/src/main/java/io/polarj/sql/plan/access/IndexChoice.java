package io.polarj.sql.plan.access;

import io.polarj.engine.schema.IndexDef;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.operator.AccessType;
import io.polarj.sql.parse.ast.AccessHint;
import io.polarj.sql.parse.ast.IndexHint;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The indexes and access paths that a table's hints leave to the planner. As in MySQL, an optimizer
 * hint that selects indexes overrides USE, FORCE and IGNORE INDEX.
 *
 * @param unreadable the ids of the indexes that no hint can make available
 */
record IndexChoice(List<IndexHint> hints, List<AccessHint> accessHints, List<Long> unreadable) {
  private static final Set<AccessHint.Kind> FOR_SEARCH =
      Set.of(AccessHint.Kind.INDEX, AccessHint.Kind.JOIN_INDEX);
  private static final Set<AccessHint.Kind> FOR_ORDER =
      Set.of(AccessHint.Kind.GROUP_INDEX, AccessHint.Kind.ORDER_INDEX);

  static IndexChoice of(PolarTable table, List<Long> unreadable) {
    Optional<String> unknown = table.unknownHintedIndex();
    if (unknown.isPresent()) {
      throw SqlError.KEY_DOES_NOT_EXIST.with(unknown.get(), table.def().name());
    }
    List<AccessHint> resolved =
        table.modifiers().accessHints().stream()
            .filter(
                hint -> table.def().indexes().stream().map(IndexDef::name).anyMatch(hint::covers))
            .toList();
    boolean overridden = resolved.stream().anyMatch(hint -> FOR_SEARCH.contains(hint.kind()));
    return new IndexChoice(
        overridden ? List.of() : table.modifiers().indexHints(), resolved, unreadable);
  }

  private boolean has(Set<AccessHint.Kind> kinds, Predicate<AccessHint> test) {
    for (AccessHint hint : accessHints) {
      if (kinds.contains(hint.kind()) && test.test(hint)) {
        return true;
      }
    }
    return false;
  }

  /** Whether no hint of these kinds excludes the index, by naming it or by requiring others. */
  private boolean permits(Set<AccessHint.Kind> kinds, IndexDef index) {
    return !has(kinds, hint -> !hint.enabled() && hint.covers(index.name()))
        && (requires(kinds, index) || !has(kinds, AccessHint::enabled));
  }

  private boolean requires(Set<AccessHint.Kind> kinds, IndexDef index) {
    return has(kinds, hint -> hint.enabled() && hint.covers(index.name()));
  }

  boolean allows(IndexDef index) {
    if (unreadable.contains(index.id())
        || (!permits(FOR_SEARCH, index) && !requires(FOR_ORDER, index))) {
      return false;
    }
    boolean restricted = false;
    boolean listed = false;
    for (IndexHint hint : hints) {
      if (hint.kind() != IndexHint.Kind.IGNORE) {
        restricted = true;
        listed |= hint.names(index.name());
      } else if (hint.names(index.name())) {
        return false;
      }
    }
    return listed || !restricted;
  }

  /** Whether a table scan is the last resort. */
  boolean forced() {
    return hints.stream().anyMatch(hint -> hint.kind() == IndexHint.Kind.FORCE)
        || has(FOR_SEARCH, AccessHint::enabled);
  }

  /** Whether the index may replace a sort or a grouping. */
  boolean allowsOrder(IndexDef index) {
    return permits(FOR_ORDER, index);
  }

  boolean requiresSkipScan(IndexDef index) {
    return requires(Set.of(AccessHint.Kind.SKIP_SCAN), index);
  }

  /** How many optimizer hints the path does not follow. */
  int violations(AccessPath path, boolean orderWanted) {
    int violations = 0;
    for (AccessHint hint : accessHints) {
      List<AccessPath> parts = path.union().isEmpty() ? List.of(path) : path.union();
      long covered = parts.stream().filter(part -> hint.covers(part.index().name())).count();
      boolean used =
          switch (hint.kind()) {
            case INDEX, JOIN_INDEX -> hint.enabled();
            case GROUP_INDEX, ORDER_INDEX -> hint.enabled() && (!orderWanted || path.ordered());
            case INDEX_MERGE ->
                path.type() == AccessType.UNION && covered >= (hint.enabled() ? parts.size() : 1);
            case SKIP_SCAN -> path.type() == AccessType.SKIP_SCAN && covered > 0;
            case RANGE_OPTIMIZATION ->
                path.keyed() && !path.point() && path.type() != AccessType.LOOKUP && covered > 0;
          };
      violations += used == hint.enabled() ? 0 : 1;
    }
    return violations;
  }
}
