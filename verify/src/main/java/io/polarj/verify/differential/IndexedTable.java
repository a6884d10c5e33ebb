package io.polarj.verify.differential;

import io.polarj.verify.differential.TypeFamily.Column;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A random table for range conditions. It has composite, descending, prefix and nullable indexes,
 * and a single, a composite or no primary key. Its columns have few values, so that every access
 * path is sometimes the cheapest.
 */
final class IndexedTable {
  record Index(String name, List<Column> columns, String definition) {}

  static final int ROWS = 400;

  private static final int INDEXES = 5;
  private static final int TYPED_COLUMNS = 3;
  private static final Column ID = numbers("id INT NOT NULL", ROWS);
  private static final Column FEW = numbers("few INT NOT NULL", 4);
  private static final Column MANY = numbers("many INT", 40);

  /** With padding, characters below a space, expansions, accents and LIKE's own characters. */
  private static final List<String> TEXTS =
      TypeFamily.split(
          """
          ''; 'a'; 'A'; 'a '; 'a\t'; 'a b'; 'ab'; 'Ab'; 'áb'; 'abc'; 'abd'; 'ab c'; 'abcde'; 'a%';
          'a_c'; 'b'; 'ss'; 'ß'; 'sß'; 'ssa'; 'ßa'; 'st'; 'ä'; 'ae'; 'äb'; 'aeb'; 'z'; 'ÿ'; 'ÿÿ'
          """);

  private static final List<String> COLLATIONS =
      TypeFamily.split(
          """
          utf8mb4_0900_ai_ci; utf8mb4_0900_ai_ci; utf8mb4_0900_as_cs; utf8mb4_0900_bin; utf8mb4_bin;
          utf8mb4_general_ci; utf8mb4_unicode_ci; latin1_swedish_ci; latin1_german2_ci; binary
          """);

  private final Random random;
  private final Column text;
  private final List<Column> columns;
  private final List<Index> indexes = new ArrayList<>();

  private List<Column> partitioning = List.of();

  /** The unique key of a {@code partitioned} table includes the partitioning columns. */
  IndexedTable(Random random, boolean partitioned) {
    this.random = random;
    this.text = new Column("txt VARCHAR(12) COLLATE `" + pick(COLLATIONS) + "`", TEXTS);
    List<Column> typed = new ArrayList<>(TypeFamily.allColumns());
    typed.removeAll(TypeFamily.JSON.columns());
    Collections.shuffle(typed, random);
    this.columns =
        Stream.concat(Stream.of(ID, FEW, MANY, text), typed.stream().limit(TYPED_COLUMNS)).toList();
    if (partitioned) {
      choosePartitioning();
    } else {
      switch (random.nextInt(4)) {
        case 0 -> addIndex("PRIMARY", "PRIMARY KEY", List.of(FEW, ID));
        case 1 -> addIndex("uk", "UNIQUE KEY uk", List.of(MANY, ID));
        default -> addIndex("PRIMARY", "PRIMARY KEY", List.of(ID));
      }
    }
    for (int i = 1; i <= INDEXES; i++) {
      List<Column> parts = new ArrayList<>(columns.subList(1, columns.size()));
      Collections.shuffle(parts, random);
      addIndex("k" + i, "KEY k" + i, parts.subList(0, 1 + random.nextInt(3)));
    }
  }

  private void choosePartitioning() {
    List<Column> shuffled = new ArrayList<>(columns);
    Collections.shuffle(shuffled, random);
    partitioning = shuffled.subList(0, random.nextInt(3) == 0 ? 2 : 1);
    List<Column> key = Stream.concat(partitioning.stream(), Stream.of(ID)).distinct().toList();
    String parts = "(" + joined(key.stream().map(Column::name)) + ")";
    boolean primary = List.of(ID, FEW).containsAll(key);
    Index index =
        primary
            ? new Index("PRIMARY", key, "PRIMARY KEY " + parts)
            : new Index("uk", key, "UNIQUE KEY uk " + parts);
    indexes.add(index);
  }

  /** The columns that a partitioning may use. */
  List<Column> partitioning() {
    return partitioning;
  }

  private static Column numbers(String definition, int count) {
    return new Column(definition, IntStream.range(0, count).mapToObj(String::valueOf).toList());
  }

  private void addIndex(String name, String head, List<Column> parts) {
    StringJoiner definition = new StringJoiner(", ", head + " (", ")");
    for (Column part : parts) {
      String prefix =
          part.equals(text) && !partitioning.contains(text) && random.nextBoolean()
              ? "(" + (1 + random.nextInt(4)) + ")"
              : "";
      definition.add(part.name() + prefix + (random.nextInt(4) == 0 ? " DESC" : ""));
    }
    // Conditions also use the primary key at the end of a secondary index.
    List<Column> searched = Stream.concat(parts.stream(), Stream.of(ID)).distinct().toList();
    indexes.add(new Index(name, searched, definition.toString()));
  }

  List<Column> columns() {
    return columns;
  }

  List<Index> indexes() {
    return indexes;
  }

  Column text() {
    return text;
  }

  /** Replaces the table and its copy without indexes. Each call generates other rows. */
  List<String> statements(String plain, String indexed) {
    String definitions = joined(columns.stream().map(Column::definition)) + ", hits INT NOT NULL";
    return List.of(
        "DROP TABLE IF EXISTS " + plain + ", " + indexed,
        "CREATE TABLE %s (%s)".formatted(plain, definitions),
        "CREATE TABLE %s (%s, %s)"
            .formatted(indexed, definitions, joined(indexes.stream().map(Index::definition))),
        "INSERT INTO " + plain + " VALUES " + joined(IntStream.range(0, ROWS).mapToObj(this::row)),
        "INSERT INTO " + indexed + " SELECT * FROM " + plain,
        "ANALYZE TABLE " + indexed);
  }

  private String row(int id) {
    Stream<String> values =
        columns.stream()
            .skip(1)
            .map(column ->
                !column.equals(FEW) && random.nextInt(10) == 0 ? "NULL" : pick(column.literals()));
    return "(" + id + ", " + joined(values) + ", 0)";
  }

  private static String joined(Stream<String> items) {
    return items.collect(Collectors.joining(", "));
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
