package io.polarj.server.migrate;

import com.google.common.base.Splitter;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.sql.value.charset.TextCodec;
import io.polarj.sql.value.type.Collations;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What one server's information_schema says about a database, in terms that are the same for MySQL,
 * MariaDB and PolarJ. The copy does not use these queries.
 */
final class CatalogFacts {
  /**
   * A query of one kind of object. Its column {@code n} is the object's name, {@code part} names a
   * part of it, and the others are attributes. The rows of one part are joined in order.
   */
  private record Listing(String kind, String query) {}

  private static final List<Listing> LISTINGS =
      List.of(
          new Listing(
              "database",
              """
              SELECT default_collation_name `collation` FROM information_schema.schemata WHERE schema_name = %1$s
              """),
          new Listing(
              "table",
              """
              SELECT table_name n, table_collation `collation`, table_comment `comment`
              FROM information_schema.tables WHERE table_schema = %1$s AND table_type = 'BASE TABLE'
              """),
          new Listing(
              "table",
              """
              SELECT table_name n, CONCAT('column ', column_name) part, column_type `type`,
                is_nullable nullability, collation_name `collation`, extra attributes, column_comment `comment`
              FROM information_schema.columns WHERE table_schema = %1$s
              """),
          new Listing(
              "table",
              """
              SELECT table_name n, column_name `columns`
              FROM information_schema.columns WHERE table_schema = %1$s ORDER BY ordinal_position
              """),
          new Listing(
              "table",
              """
              SELECT table_name n, CONCAT('key ', index_name) part, column_name `columns`,
                IF(non_unique, 'NO', 'YES') uniqueness, IF(index_type = 'SPATIAL', NULL, sub_part) prefixes,
                IF(`collation` = 'D', 'DESC', 'ASC') `order`, index_type kind
              FROM information_schema.statistics WHERE table_schema = %1$s ORDER BY seq_in_index
              """),
          new Listing(
              "table",
              """
              SELECT table_name n, CONCAT('foreign key ', constraint_name) part, column_name `columns`,
                CONCAT_WS('.', referenced_table_schema, referenced_table_name, LOWER(referenced_column_name)) parent
              FROM information_schema.key_column_usage
              WHERE table_schema = %1$s AND referenced_table_name IS NOT NULL ORDER BY ordinal_position
              """),
          new Listing(
              "table",
              """
              SELECT table_name n, CONCAT('foreign key ', constraint_name) part,
                REPLACE(update_rule, 'NO ACTION', 'RESTRICT') `update rule`,
                REPLACE(delete_rule, 'NO ACTION', 'RESTRICT') `delete rule`
              FROM information_schema.referential_constraints WHERE constraint_schema = %1$s
              """),
          new Listing(
              "table",
              """
              SELECT table_name n, CONCAT_WS(' ', 'partition', partition_name, subpartition_name) part,
                partition_method method, subpartition_method `subpartition method`,
                partition_ordinal_position `position`, partition_description bounds
              FROM information_schema.partitions WHERE table_schema = %1$s AND partition_name IS NOT NULL
              """),
          new Listing(
              "view",
              """
              SELECT table_name n, check_option `check option`, security_type security, definer `definer`
              FROM information_schema.views WHERE table_schema = %1$s
              """),
          new Listing(
              "view",
"""
SELECT table_name n, column_name `columns`
FROM information_schema.columns WHERE table_schema = %1$s ORDER BY ordinal_position
"""),
          routines("function"),
          routines("procedure"),
          parameters("function"),
          parameters("procedure"),
          new Listing(
              "trigger",
              """
              SELECT trigger_name n, event_object_table `table`, event_manipulation `event`, action_timing timing,
                action_order `order`, definer `definer`, sql_mode `sql_mode`
              FROM information_schema.triggers WHERE trigger_schema = %1$s
              """),
          new Listing(
              "event",
              """
              SELECT event_name n, CONCAT_WS(' ', execute_at, interval_value, interval_field) schedule,
                ends `end`, on_completion completion, definer `definer`, sql_mode `sql_mode`
              FROM information_schema.events WHERE event_schema = %1$s
              """));

  private static final Pattern ATTRIBUTE =
      Pattern.compile("auto_increment|on update|virtual|stored|invisible");
  private static final Pattern HEX_LITERAL = Pattern.compile("(?:_(\\w+) )?0x(\\p{XDigit}+)");

  private CatalogFacts() {}

  private static Listing routines(String kind) {
    return new Listing(
        kind,
        """
        SELECT routine_name n, dtd_identifier `type`, security_type security, definer `definer`,
          sql_mode `sql_mode`, database_collation `database collation`
        FROM information_schema.routines WHERE routine_schema = %1$s AND routine_type =
        """
            + Client.quote(kind.toUpperCase(Locale.ROOT)));
  }

  private static Listing parameters(String kind) {
    return new Listing(
        kind,
        """
        SELECT specific_name n, CONCAT('parameter ', ordinal_position) part, parameter_name `name`,
          parameter_mode `mode`, data_type `type`
        FROM information_schema.parameters WHERE specific_schema = %1$s AND ordinal_position > 0 AND routine_type =
        """
            + Client.quote(kind.toUpperCase(Locale.ROOT)));
  }

  /** The attributes of the given objects and of their parts, under names such as "table a.b". */
  static Map<String, Map<String, String>> read(
      Client server, String database, Set<String> objects) {
    Map<String, Map<String, String>> facts = new HashMap<>();
    for (Listing listing : LISTINGS) {
      for (Map<String, String> row :
          server.query(listing.query().formatted(Client.quote(database)))) {
        String object =
            listing.kind() + " " + database + (row.containsKey("n") ? "." + row.remove("n") : "");
        if (objects.contains(object)) {
          Map<String, String> attributes =
              facts.computeIfAbsent(
                  object + (row.containsKey("part") ? ", " + row.remove("part") : ""),
                  _ -> new HashMap<>());
          row.forEach((name, value) ->
              attributes.merge(
                  name, neutral(name, Objects.toString(value, "")), (a, b) -> a + ", " + b));
        }
      }
    }
    return facts;
  }

  /** Removes the differences in spelling. {@link SchemaComparison} reads the members exactly. */
  private static String neutral(String attribute, String value) {
    return switch (attribute) {
      case "type" ->
          value
              .replaceFirst("(?s)^(enum|set)\\(.*", "$1")
              .replaceFirst("^(?!tinyint\\(1\\)$)(\\w*int|year)\\(\\d+\\)(?!.*zerofill)", "$1")
              .replace("geometrycollection", "geomcollection");
      case "collation", "database collation" ->
          value.replaceFirst("^utf8_", "utf8mb3_").replaceFirst("^binary$", "");
      case "attributes" ->
          ATTRIBUTE
              .matcher(value.toLowerCase(Locale.ROOT))
              .results()
              .map(MatchResult::group)
              .sorted()
              .collect(Collectors.joining(" "));
      case "sql_mode" ->
          Splitter.on(',')
              .splitToStream(value)
              .filter(mode -> !mode.matches("ANSI|NO_AUTO_CREATE_USER"))
              .sorted()
              .collect(Collectors.joining(","));
      case "definer" -> value.replaceFirst("@$", "@%");
      case "comment" -> value.replaceAll("[?\\x{10000}-\\x{10ffff}]+", "?");
      case "bounds" -> bounds(value);
      default -> value;
    };
  }

  /** A source prints some strings in hexadecimal, and large unsigned numbers as negative ones. */
  private static String bounds(String printed) {
    String text =
        HEX_LITERAL
            .matcher(printed)
            .replaceAll(hex -> {
              CharacterSet charset =
                  Collations.findCharacterSet(Objects.toString(hex.group(1), "binary"));
              return charset == null
                  ? hex.group()
                  : Matcher.quoteReplacement(
                      Client.quote(
                          TextCodec.of(charset).decode(HexFormat.of().parseHex(hex.group(2)))));
            });
    return SqlText.split(text, ",").stream()
        .map(bound ->
            bound.matches("\\d+") ? Long.toString(new BigInteger(bound).longValue()) : bound)
        .map(Expressions::normalized)
        .sorted()
        .collect(Collectors.joining(","));
  }
}
