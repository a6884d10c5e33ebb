package io.polarj.sql.catalog.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.metadata.statistics.BoundText;
import io.polarj.sql.metadata.statistics.Histogram;
import io.polarj.sql.metadata.statistics.TableHistograms;
import io.polarj.sql.value.charset.TextCodec;
import io.polarj.sql.value.json.JsonText;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** COLUMN_STATISTICS, which shows each histogram as MySQL's JSON document. */
@NullMarked
final class HistogramView {
  private static final ColumnType MICROSECONDS = MySqlTypes.temporal(TypeKind.DATETIME, 6);
  private static final int LATIN1_SWEDISH_CI = 8;

  private HistogramView() {}

  static VirtualTable table() {
    return VirtualTable.named("COLUMN_STATISTICS")
        .onlyNames("SCHEMA_NAME", "TABLE_NAME")
        .perTable(table ->
            TableHistograms.of(table).all().stream().map(histogram -> row(table, histogram)));
  }

  private static Row row(TableDef table, Histogram histogram) {
    ColumnType type = table.columns().get(table.column(histogram.column())).type();
    return Row.of("SCHEMA_NAME", table.schema())
        .and("TABLE_NAME", table.name())
        .and("COLUMN_NAME", histogram.column())
        .and("HISTOGRAM", JsonText.print(document(histogram, type)));
  }

  private static JsonNode document(Histogram histogram, ColumnType type) {
    ObjectNode document = JsonNodeFactory.instance.objectNode();
    ArrayNode buckets = document.putArray("buckets");
    boolean singleton = histogram.isSingleton();
    for (Histogram.Bucket bucket : histogram.buckets()) {
      ArrayNode shown = buckets.addArray().add(bound(bucket.lower(), type));
      if (singleton) {
        shown.add(bucket.cumulativeShare());
      } else {
        shown
            .add(bound(bucket.upper(), type))
            .add(bucket.cumulativeShare())
            .add(bucket.distinctValues());
      }
    }
    LocalDateTime updated =
        LocalDateTime.ofInstant(Instant.ofEpochMilli(histogram.updatedMillis()), ZoneOffset.UTC);
    return document
        .put("data-type", dataType(type))
        .put("auto-update", false)
        .put("null-values", histogram.nullShare())
        .put("collation-id", collationId(type))
        .put("last-updated", ValueText.of(updated, MICROSECONDS))
        .put("sampling-rate", histogram.samplingRate())
        .put("histogram-type", singleton ? "singleton" : "equi-height")
        .put("number-of-buckets-specified", histogram.specifiedBuckets());
  }

  private static JsonNode bound(String stored, ColumnType type) {
    JsonNodeFactory nodes = JsonNodeFactory.instance;
    Object value = BoundText.value(stored);
    return switch (value) {
      case String member when !type.members().isEmpty() ->
          nodes.numberNode(MySqlTypes.memberNumber(member, type));
      case String text -> string(TextCodec.of(type.collation()).encode(text));
      case byte[] bytes -> string(bytes);
      case Long number ->
          MySqlTypes.isUnsigned64(type)
              ? nodes.numberNode(new BigInteger(Long.toUnsignedString(number)))
              : nodes.numberNode(number);
      case Number number -> nodes.numberNode(number.doubleValue());
      default -> nodes.textNode(ValueText.of(value, MICROSECONDS));
    };
  }

  private static JsonNode string(byte[] bytes) {
    return JsonNodeFactory.instance.textNode(
        "base64:type254:" + Base64.getEncoder().encodeToString(bytes));
  }

  private static String dataType(ColumnType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, MEDIUMINT, INT, YEAR, BIT -> "int";
      case BIGINT -> type.unsigned() ? "uint" : "int";
      case FLOAT, DOUBLE -> "double";
      case DATETIME, TIMESTAMP -> "datetime";
      case DECIMAL, DATE, TIME, ENUM, SET -> type.kind().name().toLowerCase(Locale.ROOT);
      default -> "string";
    };
  }

  /** MySQL gives numbers and times the collation in which it prints them. */
  private static int collationId(ColumnType type) {
    if (type.kind() == TypeKind.BIT || MySqlTypes.isBinary(type)) {
      return Collation.BINARY.id();
    }
    return MySqlTypes.isNumeric(type) || MySqlTypes.isTemporal(type)
        ? LATIN1_SWEDISH_CI
        : type.collation().id();
  }
}
