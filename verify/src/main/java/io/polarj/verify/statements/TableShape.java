package io.polarj.verify.statements;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The columns, and the names of indexes and constraints, that SHOW CREATE TABLE lists. */
record TableShape(
    List<Column> columns, List<String> indexes, List<String> checks, List<String> foreignKeys) {
  /** {@code definition} is the text after the name. */
  record Column(String name, String definition) {
    boolean generated() {
      return definition.contains(" AS (");
    }
  }

  private static final Pattern LINE =
      Pattern.compile(" *(?:UNIQUE )?(KEY |CONSTRAINT |)`(\\w+)` (.*?),?");

  static TableShape parse(List<String> lines) {
    TableShape shape =
        new TableShape(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (String line : lines) {
      Matcher match = LINE.matcher(line);
      if (match.matches()) {
        String name = match.group(2);
        String rest = match.group(3);
        switch (match.group(1)) {
          case "KEY " -> shape.indexes.add(name);
          case "CONSTRAINT " ->
              (rest.startsWith("CHECK") ? shape.checks : shape.foreignKeys).add(name);
          default -> shape.columns.add(new Column(name, rest));
        }
      }
    }
    return shape;
  }
}
