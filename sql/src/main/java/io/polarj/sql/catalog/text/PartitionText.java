package io.polarj.sql.catalog.text;

import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.Partitioning.Kind;
import io.polarj.engine.schema.Partitioning.Listing;
import io.polarj.engine.schema.Partitioning.Method;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.sql.lex.Keywords;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prints PARTITION BY as MySQL does in SHOW CREATE TABLE. */
public final class PartitionText {
  private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_$]*");

  private final TableDef table;
  private final Partitioning partitioning;
  private final NameQuoting quoting;
  private final String comment;

  public PartitionText(TableDef table, NameQuoting quoting) {
    this.table = table;
    this.partitioning = Partitioning.of(table);
    this.quoting = quoting;
    boolean needsMysql55 =
        hasColumns(partitioning.method())
            || usesToSeconds(partitioning.method())
            || usesToSeconds(partitioning.submethod());
    comment = needsMysql55 ? "/*!50500 " : "/*!50100 ";
  }

  private static boolean usesToSeconds(Method method) {
    return method != null
        && method.expression() != null
        && method.expression().contains("to_seconds(");
  }

  private static boolean hasColumns(Method method) {
    return method.kind().hasValues() && method.expression() == null;
  }

  /** The method's name in information_schema. */
  public static String methodName(Method method) {
    return (method.linear() ? "LINEAR " : "")
        + method.kind()
        + (hasColumns(method) ? " COLUMNS" : "");
  }

  /** The values of a partition without their outer parentheses. */
  public static String values(Partition partition, Method method) {
    boolean rows = method.kind() == Kind.LIST && method.columns().size() > 1;
    return partition.values().stream()
        .map(value -> String.join(",", value.literals()))
        .map(value -> rows ? "(" + value + ")" : value)
        .collect(Collectors.joining(","));
  }

  String clause() {
    StringBuilder text = new StringBuilder(comment);
    text.append(level("PARTITION", partitioning.method(), partitioning.partitions().size()));
    if (partitioning.submethod() != null) {
      text.append('\n')
          .append(
              level("SUBPARTITION", partitioning.submethod(), partitioning.leavesPerPartition()));
    }
    if (partitioning.method().listing() == Listing.NAMED) {
      text.append(
          IntStream.range(0, partitioning.partitions().size())
              .mapToObj(this::partition)
              .collect(Collectors.joining(",\n ", "\n(", ")")));
    }
    return text.append(" */").toString();
  }

  private String level(String keyword, Method method, int count) {
    String function =
        method.expression() != null
            ? quoting.requote(method.expression())
            : method.columns().stream().map(this::name).collect(Collectors.joining(","));
    return keyword
        + " BY "
        + (method.linear() ? "LINEAR " : "")
        + method.kind()
        + (hasColumns(method) ? "  COLUMNS" : " ")
        + (method.legacyHash() ? "*/ /*!50611 ALGORITHM = 1 */ " + comment : "")
        + "("
        + function
        + ")"
        + (method.listing() == Listing.COUNTED ? "\n" + keyword + "S " + count : "");
  }

  public String partition(int position) {
    Partition partition = partitioning.partitions().get(position);
    Method method = partitioning.method();
    String values = values(partition, method);
    String text =
        "PARTITION "
            + name(partition.name())
            + switch (method.kind()) {
              case RANGE ->
                  " VALUES LESS THAN "
                      + (values.equals("MAXVALUE") && !hasColumns(method)
                          ? values
                          : "(" + values + ")");
              case LIST -> " VALUES IN (" + values + ")";
              case HASH, KEY -> "";
            };
    if (partitioning.submethod() == null || partitioning.submethod().listing() != Listing.NAMED) {
      return text + options(partition);
    }
    return partitioning.subpartitionsOf(position).stream()
        .map(sub -> "SUBPARTITION " + name(sub.name()) + options(sub))
        .collect(Collectors.joining(",\n  ", text + "\n (", ")"));
  }

  private String options(Partition partition) {
    StringBuilder text = new StringBuilder();
    for (String option : List.of("NODEGROUP", "MAX_ROWS", "MIN_ROWS")) {
      if (!partition.options().getOrDefault(option, "0").equals("0")) {
        text.append(' ').append(option).append(" = ").append(partition.options().get(option));
      }
    }
    if (partition.options().containsKey("COMMENT")) {
      text.append(" COMMENT = ").append(TypeText.quote(partition.options().get("COMMENT")));
    }
    TableStorage storage = TableStorage.of(table, partition);
    text.append(" ENGINE = ").append(storage.structure().engineName());
    if (storage.structure() == IndexStructure.LSM
        && storage.cold() != TableStorage.of(table).cold()) {
      text.append(" COLD_STORAGE = ").append(storage.cold() ? 1 : 0);
    }
    return text.toString();
  }

  private String name(String name) {
    boolean bare =
        PLAIN_NAME.matcher(name).matches()
            && Lexer.tokens(name, LexerOptions.DEFAULT).getFirst().isName()
            && !Keywords.contains(name.toUpperCase(Locale.ROOT));
    return bare ? name : new NameQuoting(quoting.quote(), true).name(name);
  }
}
