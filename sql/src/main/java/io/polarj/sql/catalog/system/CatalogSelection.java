package io.polarj.sql.catalog.system;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.codec.CollationOrder;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.catalog.SystemTables;
import io.polarj.sql.expr.builtin.LikePattern;
import io.polarj.sql.metadata.ObjectIndex;
import io.polarj.sql.metadata.view.ViewDefinition;
import io.polarj.sql.operator.NameCondition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The tables, views and routines that a catalog query names in its conditions. Tables are found
 * through a {@link NameIndex}, so the cost is independent of the number of other tables.
 * Single-use.
 */
public final class CatalogSelection {
  /** Past this many combinations of two IN lists, only the more selective list is looked up. */
  private static final int MAX_COMBINED_LOOKUPS = 1000;

  /** At most two for each collation. */
  private static final Map<NameIndex.Part, ObjectIndex<ViewDefinition>> VIEWS_BY_NAME =
      new ConcurrentHashMap<>();

  private record Restriction(NameIndex.Part part, List<String> values, Predicate<String> accepts) {
    static Restriction of(NameKind kind, NameCondition condition) {
      Collation collation = condition.collation();
      List<String> values = condition.values();
      NameIndex.Part part = new NameIndex.Part(kind, collation, condition.like());
      if (condition.like()) {
        return new Restriction(
            part,
            values,
            name -> values.stream().anyMatch(p -> LikePattern.matches(name, p, '\\', collation)));
      }
      Set<String> names = new TreeSet<>((a, b) -> CollationOrder.compare(collation, a, b));
      names.addAll(values);
      return new Restriction(part, values, names::contains);
    }

    boolean searchable() {
      return !part.like()
          || values.stream().map(NameIndex::literalPrefix).noneMatch(String::isEmpty);
    }
  }

  private final Catalog catalog;
  private final List<Restriction> restrictions = new ArrayList<>();

  /** Selects everything. */
  public CatalogSelection(Catalog catalog) {
    this.catalog = catalog;
  }

  CatalogSelection where(NameKind kind, NameCondition condition) {
    restrictions.add(Restriction.of(kind, condition));
    return this;
  }

  public CatalogSelection inSchema(String schema) {
    return where(NameKind.SCHEMA, new NameCondition(0, Collation.BINARY, false, List.of(schema)));
  }

  /** Restricts the names of tables, views and routines. */
  public CatalogSelection named(NameCondition condition) {
    return where(NameKind.OBJECT, condition);
  }

  /** The selected stored tables, by schema and name. */
  public List<TableDef> tables() {
    List<Restriction> searched = searched();
    if (searched.isEmpty()) {
      return catalog.schemas().stream()
          .filter(schema -> accepts(NameKind.SCHEMA, schema))
          .flatMap(schema -> catalog.tables(schema).stream())
          .filter(this::includes)
          .toList();
    }
    NameIndex index = new NameIndex(searched.stream().map(Restriction::part).toList());
    Stream<String> prefixes = Stream.of("");
    for (Restriction next : searched) {
      prefixes =
          prefixes.flatMap(start -> next.values().stream().map(v -> start + next.part().prefix(v)));
    }
    Map<ObjectName, TableDef> found = new TreeMap<>();
    prefixes
        .flatMap(prefix -> catalog.find(index, prefix).stream())
        .filter(this::includes)
        .forEach(table -> found.put(ObjectName.of(table), table));
    return List.copyOf(found.values());
  }

  /** The selected tables of the system schemas. */
  public List<TableDef> systemTables() {
    return SystemSchemas.names().stream()
        .filter(schema -> accepts(NameKind.SCHEMA, schema))
        .flatMap(SystemTables::in)
        .filter(this::includes)
        .toList();
  }

  /** The restrictions that form the index key. A schema alone needs no index. */
  private List<Restriction> searched() {
    Restriction name = best(kind -> kind != NameKind.SCHEMA);
    Restriction schema = best(kind -> kind == NameKind.SCHEMA);
    if (name == null) {
      return List.of();
    }
    boolean combined =
        schema != null
            && !schema.part().like()
            && (schema.values().size() == 1
                || (long) schema.values().size() * name.values().size() <= MAX_COMBINED_LOOKUPS);
    return combined ? List.of(schema, name) : List.of(name);
  }

  private Restriction best(Predicate<NameKind> kinds) {
    return restrictions.stream()
        .filter(restriction -> kinds.test(restriction.part().kind()) && restriction.searchable())
        .min(
            Comparator.comparing((Restriction restriction) -> restriction.part().like())
                .thenComparing(restriction -> restriction.part().kind()))
        .orElse(null);
  }

  boolean includes(TableDef table) {
    return restrictions.stream()
        .allMatch(each -> each.part().kind().namesIn(table).anyMatch(each.accepts()));
  }

  /** Whether a view or routine is selected. */
  boolean includes(String schema, String name) {
    return accepts(NameKind.SCHEMA, schema) && accepts(NameKind.OBJECT, name);
  }

  private boolean accepts(NameKind kind, String name) {
    for (Restriction restriction : restrictions) {
      if (restriction.part().kind() == kind && !restriction.accepts().test(name)) {
        return false;
      }
    }
    return true;
  }

  /** The selected views, by schema and name. */
  public List<ViewDefinition> views() {
    CatalogObjects objects = catalog.objects();
    Restriction name = best(kind -> kind == NameKind.OBJECT);
    Stream<ViewDefinition> candidates =
        name == null
            ? catalog.schemas().stream()
                .filter(schema -> accepts(NameKind.SCHEMA, schema))
                .flatMap(schema -> ViewDefinition.TYPE.list(objects, schema).stream())
            : viewsByName(name.part())
                .find(objects, name.values().stream().map(name.part()::prefix).toList())
                .stream();
    return candidates.filter(view -> includes(view.schema(), view.name())).toList();
  }

  private static ObjectIndex<ViewDefinition> viewsByName(NameIndex.Part part) {
    return VIEWS_BY_NAME.computeIfAbsent(
        part, _ -> ViewDefinition.TYPE.index(view -> Stream.of(part.key(view.name()))));
  }
}
