package io.polarj.server.migrate;

import com.google.common.base.Utf8;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import io.polarj.server.migrate.Definition.Kind;
import io.polarj.server.migrate.ListedTexts.Place;
import io.polarj.server.migrate.TableText.Element;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Compares the definitions in one database, as the source and PolarJ report them. Single use. */
final class SchemaComparison {

  private final Client source;
  private final Client target;
  private final String database;
  private final Expressions expressions;
  private final Consumer<String> onDifference;
  private final Consumer<String> onOtherText;

  /** {@code onOtherText} gets the differences that may be two spellings with one meaning. */
  SchemaComparison(
      Client source,
      Client target,
      String database,
      Consumer<String> onDifference,
      Consumer<String> onOtherText) {
    this.source = source;
    this.target = target;
    this.database = database;
    this.onDifference = onDifference;
    this.onOtherText = onOtherText;
    expressions = new Expressions(source);
  }

  void run() {
    if (!Kind.DATABASE.names(source, database).isEmpty()
        && !Kind.DATABASE.names(target, database).isEmpty()) {
      // The text of a view omits the current database.
      List.of(source, target).forEach(server -> server.execute("USE " + Client.name(database)));
    }
    Set<String> objects = new HashSet<>();
    for (Kind kind : Kind.values()) {
      UnaryOperator<String> label =
          name -> kind + " " + database + (name.isEmpty() ? "" : "." + name);
      for (String name :
          common(
              Set.copyOf(kind.names(source, database)),
              Set.copyOf(kind.names(target, database)),
              label)) {
        objects.add(label.apply(name));
        compareText(kind, label.apply(name), Client.name(database) + "." + Client.name(name));
      }
    }
    Map<String, Map<String, String>> there = CatalogFacts.read(source, database, objects);
    Map<String, Map<String, String>> here = CatalogFacts.read(target, database, objects);
    here.keySet()
        .removeIf(
            part -> !there.containsKey(part) && servesForeignKey(part, here.get(part), there));
    for (String part : common(there.keySet(), here.keySet(), name -> name)) {
      there
          .get(part)
          .forEach((attribute, value) ->
              compare(part, attribute, value, here.get(part).getOrDefault(attribute, "")));
    }
    compareListedTexts(objects);
    // Later reads of definitions must print qualified names again.
    source.execute("USE information_schema");
  }

  private void compareListedTexts(Set<String> objects) {
    SetMultimap<Place, String> copies = ListedTexts.read(target, database);
    ListedTexts.read(source, database)
        .forEach((place, there) -> {
          String label = place.kind() + " " + database + "." + place.object();
          Set<String> here = copies.get(place);
          if (objects.contains(label)
              && !ListedTexts.mayBeGarbled(place, there)
              && !here.contains(there)
              && here.stream().noneMatch(copy -> agree(place, there, copy))) {
            onOtherText.accept(
                describe(
                    label + (place.column() == null ? "" : ", column " + place.column()),
                    place.attribute(),
                    there,
                    String.join(", ", here)));
          }
        });
  }

  /** A source resolves the escapes in a body, so a body with escapes has no second reading. */
  private boolean agree(Place place, String there, String here) {
    String name = Client.name(database) + "." + Client.name(place.object());
    return switch (place.kind()) {
      case TABLE -> expressions.same(there, here, name);
      case VIEW -> isListingOf(there, body(source, Kind.VIEW, name));
      default ->
          here.contains("\\") || ListedTexts.skeleton(there).equals(ListedTexts.skeleton(here));
    };
  }

  /** A listed view lacks its introducers, so it can only confirm the text that was compared. */
  private boolean isListingOf(String listed, String shown) {
    String qualifier = Client.name(database) + ".";
    return shown.contains("\\")
        || ListedTexts.skeleton(listed.replace(qualifier, ""))
            .equals(ListedTexts.skeleton(shown.replace(qualifier, "")))
        || expressions.sameQuery(listed, shown);
  }

  /** Servers differ in when they add or drop the index of a foreign key by themselves. */
  private static boolean servesForeignKey(
      String part, Map<String, String> attributes, Map<String, Map<String, String>> facts) {
    if (!attributes.getOrDefault("uniqueness", "").startsWith("NO")) {
      return false;
    }
    String prefix = part.substring(0, part.indexOf(", key ")) + ", foreign key ";
    return facts.entrySet().stream()
        .anyMatch(each ->
            each.getKey().startsWith(prefix)
                && attributes.get("columns").equals(each.getValue().get("columns")));
  }

  /** Reports the names that only one side has, and returns the others. */
  private Set<String> common(Set<String> there, Set<String> here, UnaryOperator<String> label) {
    Sets.difference(there, here)
        .forEach(name -> onDifference.accept(label.apply(name) + " is missing in PolarJ"));
    Sets.difference(here, there)
        .forEach(name -> onDifference.accept(label.apply(name) + " is only in PolarJ"));
    return Sets.intersection(there, here);
  }

  private void compare(String part, String attribute, String there, String here) {
    if (!there.equals(here)) {
      onDifference.accept(describe(part, attribute, there, here));
    }
  }

  private static String describe(String part, String attribute, String there, String here) {
    return "%s has the %s [%s] on the source and [%s] in PolarJ"
        .formatted(part, attribute, there, here);
  }

  private void compareText(Kind kind, String label, String name) {
    if (kind == Kind.DATABASE) {
      return;
    }
    List<String> missing =
        NonAsciiText.read(source, kind, name)
            .missingIn(NonAsciiText.read(target, kind, name), database);
    if (!missing.isEmpty()) {
      onOtherText.accept(label + " lacks the characters " + missing + " in PolarJ");
    }
    if (kind == Kind.TABLE) {
      compareTable(label, name);
    } else {
      String there = body(source, kind, name);
      String here = body(target, kind, name);
      if (!(kind == Kind.VIEW
          ? expressions.sameQuery(there, here) || isStoredAs(there, here)
          : Expressions.normalized(there).equals(Expressions.normalized(here)))) {
        onOtherText.accept(describe(label, "text", there, here));
      }
    }
  }

  /** PolarJ rewrites a view's query, for example an alias in GROUP BY. */
  private boolean isStoredAs(String query, String stored) {
    String scratch = Client.name(database) + ".`polarj migrate verify`";
    target.execute("SET sql_log_bin = 0");
    try {

      boolean created =
          target.refusal("CREATE OR REPLACE VIEW " + scratch + " AS " + query).isEmpty();

      return created && body(target, Kind.VIEW, scratch).equals(stored);
    } finally {
      target.execute("DROP VIEW IF EXISTS " + scratch);
      target.execute("SET sql_log_bin = 1");
    }
  }

  /** The statement without the clauses that {@link CatalogFacts} covers. */
  private static String body(Client server, Kind kind, String name) {
    String head =
        switch (kind) {
          case VIEW -> "(?s)^.*?[`)] AS | WITH \\w+ CHECK OPTION$";
          case TRIGGER ->
              "(?is)^.*?\\bFOR\\s+EACH\\s+ROW\\b\\s*((FOLLOWS|PRECEDES)\\s+("
                  + SqlText.NAME
                  + "|\\S+))?";
          case EVENT -> "(?s)^.*? DO ";
          default -> "^[^(]*|(?<=\\)) RETURNS .*|\n    COMMENT .*";
        };
    return kind.text(server, name).replaceAll(head, "");
  }

  private void compareTable(String label, String table) {
    TableText there = TableText.read(source, table);
    TableText here = TableText.read(target, table);
    Map<String, Element> copies =
        here.columns().stream().collect(Collectors.toMap(Element::name, column -> column));
    for (Element column : there.columns()) {
      if (copies.containsKey(column.name())) {
        compareColumn(
            label + ", column " + SqlText.unquote(column.name()),
            new ColumnProbe(source, table, column),
            new ColumnProbe(target, table, copies.get(column.name())));
      }
    }
    compareExpressions(label, "checks", table, checks(there), checks(here));
    compareExpressions(
        label, "key expressions", table, keyExpressions(there), keyExpressions(here));
    compare(label, "invisible keys", invisibleKeys(there), invisibleKeys(here));
  }

  private void compareColumn(String label, ColumnProbe there, ColumnProbe here) {
    if (there.column().hasMembers() && here.column().hasMembers()) {
      compare(label, "members", members(there), members(here));
    }
    compare(
        label,
        "SRID",
        there.column().after("SRID").orElse(""),
        here.column().after("SRID").orElse(""));
    if (there.column().hasLiteralDefault() && here.column().hasLiteralDefault()) {
      compare(label, "default", defaultOf(there), defaultOf(here));
    } else {
      compareExpressions(
          label, "default", there.table(), List.of(defaultOf(there)), List.of(defaultOf(here)));
    }
    compareExpressions(
        label,
        "expression",
        there.table(),
        there.column().after("AS").stream().toList(),
        here.column().after("AS").stream().toList());
  }

  /** Ignores their order and names, which each product chooses in its own way. */
  private void compareExpressions(
      String label, String attribute, String table, List<String> there, List<String> here) {
    List<String> missing = new ArrayList<>();
    List<String> extra = new ArrayList<>(here);
    for (String wanted : there) {
      extra.stream()
          .filter(each -> expressions.same(wanted, each, table))
          .findFirst()
          .ifPresentOrElse(extra::remove, () -> missing.add(wanted));
    }
    if (!missing.isEmpty() || !extra.isEmpty()) {
      onOtherText.accept(
          describe(label, attribute, String.join(", ", missing), String.join(", ", extra)));
    }
  }

  private static String members(ColumnProbe probe) {
    return probe
        .members()
        .map(members -> Expressions.normalized(String.join(",", members)))
        .orElse("unreadable without CREATE TEMPORARY TABLES");
  }

  /** A literal default as the server evaluates it, or the text of an expression. */
  private static String defaultOf(ColumnProbe probe) {
    String printed = probe.column().after("DEFAULT").orElse("NULL");
    if (!probe.column().hasLiteralDefault()) {
      return printed;
    }
    return switch (probe.column().typeName()) {
      case "float", "double" -> Double.valueOf(probe.ofDefault("%s * 1e0")).toString();
      case "char", "varchar", "enum", "set" ->
          Client.quote(probe.ofDefault("CONVERT(%s USING utf8mb4)"));
      case "bit" -> probe.ofDefault("BIN(%s)");
      case "timestamp" ->
          printed.startsWith("'0000") ? printed : probe.ofDefault("UNIX_TIMESTAMP(%s)");
      case "binary", "varbinary" -> "x'" + probe.ofDefault("HEX(%s)") + "'";
      case String type when type.matches(".*int|decimal|year") -> printed.replace("'", "");
      case String type when type.matches(".*(text|blob)") -> textLiteral(printed);
      default -> printed;
    };
  }

  /** MariaDB prints the default of a TEXT or BLOB column as it was written. */
  private static String textLiteral(String printed) {
    if (printed.matches("(?i)(0x|x').*")) {
      byte[] bytes = HexFormat.of().parseHex(printed.substring(2).replace("'", ""));
      return Utf8.isWellFormed(bytes)
          ? Client.quote(new String(bytes, StandardCharsets.UTF_8))
          : "0x" + HexFormat.of().formatHex(bytes);
    }
    return Client.quote(printed.startsWith("'") ? SqlText.unquote(printed) : printed);
  }

  /** The conditions that are not marked NOT ENFORCED. */
  private static List<String> checks(TableText table) {
    return table.elements().stream()
        .filter(each -> !each.terms().contains("ENFORCED"))
        .flatMap(each -> each.after("CHECK").stream())
        .toList();
  }

  private static List<String> keyExpressions(TableText table) {
    return table.elements().stream()
        .filter(each -> each.terms().contains("KEY"))
        .flatMap(key -> key.terms().stream().filter(term -> term.startsWith("(")))
        .flatMap(parts -> SqlText.split(SqlText.inside(parts), ",").stream())
        .filter(part -> part.startsWith("("))
        .map(SqlText::inside)
        .toList();
  }

  private static String invisibleKeys(TableText table) {
    return table.elements().stream()
        .filter(each -> each.terms().contains("INVISIBLE") || each.terms().contains("IGNORED"))
        .flatMap(each -> each.after("KEY").stream())
        .sorted()
        .collect(Collectors.joining(", "));
  }
}
