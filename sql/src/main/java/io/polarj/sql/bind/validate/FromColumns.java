package io.polarj.sql.bind.validate;

import io.polarj.sql.context.Store;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.view.ViewDefinition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * The columns of FROM, or of one join in it. Immutable.
 *
 * @param star the columns that unqualified names see, after USING and NATURAL. {@code *} omits the
 *     invisible ones, unless they are {@code joined}.
 * @param joined the invisible columns that USING names
 * @param preferred by lower-case name, the columns that win over others of the same name
 */
record FromColumns(
    List<Item> items,
    List<Column> star,
    Set<Column> joined,
    Map<String, Column> preferred,
    List<JoinCondition> conditions,
    NameIndex starNames) {
  static final FromColumns NONE =
      new FromColumns(List.of(), List.of(), Set.of(), Map.of(), List.of());

  private FromColumns(
      List<Item> items,
      List<Column> star,
      Set<Column> joined,
      Map<String, Column> preferred,
      List<JoinCondition> conditions) {
    this(items, star, joined, preferred, conditions, new NameIndex(star, Column::name));
  }

  /**
   * An ON condition. It restricts the rows of the {@code filtered} tables, among which the {@code
   * nested} conditions hold.
   */
  record JoinCondition(SqlNode condition, List<Item> filtered, List<JoinCondition> nested) {}

  /**
   * A table under its alias. A derived table has no {@code table}; it has a {@code query} unless it
   * is a set operation.
   */
  record Item(
      String schema,
      String alias,
      RelDataType rowType,
      PolarTable table,
      SelectValidation query,
      ViewDefinition view,
      NameIndex names) {
    Item(
        String schema,
        String alias,
        RelDataType rowType,
        PolarTable table,
        SelectValidation query,
        ViewDefinition view) {
      this(
          schema,
          alias,
          rowType,
          table,
          query,
          view,
          new NameIndex(rowType.getFieldList(), RelDataTypeField::getName));
    }

    /** The object on which privileges are needed; null for a derived table. */
    Resource resource() {
      return table != null ? Store.resourceOf(table.def()) : view != null ? view.resource() : null;
    }

    @Override
    public boolean equals(Object other) {
      return this == other;
    }

    /** Hashing the row type would take time in proportion to its width. */
    @Override
    public int hashCode() {
      return System.identityHashCode(this);
    }

    boolean shows(int ordinal) {
      return table == null || !table.def().columns().get(ordinal).hidden();
    }

    boolean named(ColumnName column) {
      return alias.equals(column.table())
          && (column.schema() == null || schema.isEmpty() || inSchema(column.schema()));
    }

    private boolean inSchema(String written) {
      return (table != null && table.virtual())
          ? written.equalsIgnoreCase(schema)
          : written.equals(schema);
    }
  }

  /** A column of a FROM item. */
  record Column(Item item, int ordinal) {
    String name() {
      return item.rowType().getFieldList().get(ordinal).getName();
    }

    boolean invisible() {
      return item.table() != null && item.table().def().columns().get(ordinal).invisible();
    }

    /** The fully qualified name. */
    SqlIdentifier identifier(SqlParserPos pos) {
      return new SqlIdentifier(
          item.schema().isEmpty()
              ? List.of(item.alias(), name())
              : List.of(item.schema(), item.alias(), name()),
          pos);
    }
  }

  static FromColumns of(Item item) {
    List<Column> star = new ArrayList<>();
    for (int i = 0; i < item.rowType().getFieldCount(); i++) {
      if (item.shows(i)) {
        star.add(new Column(item, i));
      }
    }
    return new FromColumns(List.of(item), star, Set.of(), Map.of(), List.of());
  }

  /** Returns a view in which unqualified names resolve to the first item before the others. */
  FromColumns preferringFirst() {
    Map<String, Column> preferred = new TreeMap<>();
    for (Column column : of(items.get(0)).star()) {
      preferred.put(column.name().toLowerCase(Locale.ROOT), column);
    }
    return new FromColumns(items, star, joined, preferred, conditions);
  }

  /** Adds the condition, which may be null, to the result of {@link #join}. */
  FromColumns on(SqlNode condition, FromColumns first, FromColumns second, boolean outer) {
    List<JoinCondition> all = new ArrayList<>(first.conditions);
    if (condition == null) {
      all.addAll(second.conditions);
    } else {
      all.add(new JoinCondition(condition, outer ? second.items : items, second.conditions));
    }
    return new FromColumns(items, star, joined, preferred, all);
  }

  /**
   * The {@code common} columns in the order of the first side, then the other columns of each side.
   */
  static FromColumns join(FromColumns first, FromColumns second, List<String> common) {
    List<Item> items = new ArrayList<>(first.items);
    items.addAll(second.items);
    List<Column> star = new ArrayList<>(first.star.size() + second.star.size());
    Set<Column> joined = new HashSet<>(first.joined);
    joined.addAll(second.joined);
    if (common.isEmpty()) {
      star.addAll(first.star);
      star.addAll(second.star);
    } else {
      Set<Column> kept = common.stream().map(first::joined).collect(Collectors.toSet());
      Set<Column> hidden = common.stream().map(second::joined).collect(Collectors.toSet());
      kept.stream().filter(Column::invisible).forEach(joined::add);
      first.star.stream().filter(kept::contains).forEach(star::add);
      first.star.stream().filter(c -> !kept.contains(c)).forEach(star::add);
      second.star.stream().filter(c -> !hidden.contains(c)).forEach(star::add);
    }
    return new FromColumns(items, star, joined, Map.of(), List.of());
  }

  /** The columns of {@code *}. */
  List<Column> visible() {
    return star.stream().filter(column -> !column.invisible() || joined.contains(column)).toList();
  }

  /** The unqualified column names common to both sides. */
  static List<String> common(FromColumns left, FromColumns right) {
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    right.visible().forEach(column -> names.add(column.name()));
    return left.visible().stream().map(Column::name).filter(names::contains).toList();
  }

  /** The column that USING or NATURAL names. */
  Column joined(String name) {
    List<Column> found = candidates(new ColumnName(null, null, name));
    if (found.size() != 1) {
      throw (found.isEmpty() ? SqlError.BAD_FIELD : SqlError.NON_UNIQ).with(name, "from clause");
    }
    return found.get(0);
  }

  /** The columns that a name could refer to. */
  List<Column> candidates(ColumnName name) {
    if (name.table() == null) {
      Column one = preferred.get(name.name().toLowerCase(Locale.ROOT));
      return one != null
          ? List.of(one)
          : starNames.find(name.name()).stream().map(star::get).toList();
    }
    List<Column> found = new ArrayList<>(1);
    for (Item item : items) {
      if (!item.named(name)) {
        continue;
      }
      for (int ordinal : item.names().find(name.name())) {
        if (item.shows(ordinal)) {
          found.add(new Column(item, ordinal));
        }
      }
    }
    return found;
  }

  /** The column with this fully qualified name, or null. */
  Column find(SqlIdentifier identifier) {
    ColumnName name = ColumnName.of(identifier);
    for (Item item : items) {
      if (item.named(name)) {
        List<Integer> ordinals = item.names().find(name.name());
        if (!ordinals.isEmpty()) {
          return new Column(item, ordinals.getFirst());
        }
      }
    }
    return null;
  }

  /** The columns of {@code table.*}. */
  List<Column> starOf(ColumnName qualifier) {
    for (Item item : items) {
      if (item.named(qualifier)) {
        return of(item).visible();
      }
    }
    String schema = qualifier.schema() == null ? "" : qualifier.schema() + ".";
    throw SqlError.BAD_TABLE.with(schema + qualifier.table());
  }

  void requireDistinctAliases() {
    Set<String> seen = new TreeSet<>();
    for (Item item : items) {
      if (!seen.add(item.schema() + "." + item.alias())) {
        throw SqlError.NONUNIQ_TABLE.with(item.alias());
      }
    }
  }
}
