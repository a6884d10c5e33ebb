package io.polarj.sql.metadata.variable;

import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectKey;
import io.polarj.sql.metadata.ObjectType;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The values of SET PERSIST, which are one object in the catalog.
 *
 * @param generation counts the changes, so that a node applies each one once
 */
public record PersistedVariables(long generation, SortedMap<String, Entry> entries) {
  private static final PersistedVariables NONE = new PersistedVariables(0, new TreeMap<>());
  private static final ObjectType<PersistedVariables> TYPE =
      new ObjectType<>(ObjectKey.Kind.VARIABLES, PersistedVariables.class);
  private static final String NAME = "persisted";

  /**
   * The stored value of one variable.
   *
   * @param value the text of {@code @@name}, or null
   * @param atStartOnly whether it came from SET PERSIST_ONLY, which running nodes ignore
   * @param generation the change that wrote it
   */
  public record Entry(String value, boolean numeric, boolean atStartOnly, long generation) {
    private <T> String shownFor(SystemVariable<T> variable) {
      return variable.type().show(variable.parse(given(), () -> {}));
    }

    /** The value as SET would give it. */
    public Object given() {
      if (!numeric) {
        return value;
      }
      BigDecimal number = new BigDecimal(value);
      return number.scale() == 0 ? (Object) number.longValueExact() : number;
    }
  }

  public static PersistedVariables of(CatalogObjects objects) {
    return Objects.requireNonNullElse(TYPE.find(objects, "", NAME), NONE);
  }

  public <T> PersistedVariables with(SystemVariable<T> variable, T value, boolean atStartOnly) {
    Object sql = variable.type().toSql(value);
    SortedMap<String, Entry> changed = new TreeMap<>(entries);
    changed.put(
        variable.name(),
        new Entry(Objects.toString(sql, null), sql instanceof Number, atStartOnly, generation + 1));
    return new PersistedVariables(generation + 1, changed);
  }

  public PersistedVariables without(Collection<String> names) {
    SortedMap<String, Entry> changed = new TreeMap<>(entries);
    changed.keySet().removeAll(names);
    return new PersistedVariables(generation + 1, changed);
  }

  /** The values as SHOW VARIABLES prints them, by name. */
  public Map<String, String> shown() {
    Map<String, String> shown = new TreeMap<>();
    entries.forEach((name, entry) ->
        shown.put(name, VariableCatalog.find(name).map(entry::shownFor).orElse(entry.value())));
    return shown;
  }

  public CatalogObjects storeIn(CatalogObjects objects) {
    return TYPE.put(objects, "", NAME, this);
  }
}
