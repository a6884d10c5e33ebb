package io.polarj.binlog.encode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.charset.TextCodec;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Builds a table's Table_map event, with what MySQL adds for binlog_row_metadata = FULL. Single
 * use.
 */
final class TableMapEvent {
  static final int TABLE_ID_BYTES = 6;

  private static final int EXACT_BIT_LENGTHS = 1;
  private static final int SIGNEDNESS = 1;
  private static final int DEFAULT_CHARSET = 2;
  private static final int COLUMN_NAME = 4;
  private static final int SET_MEMBERS = 5;
  private static final int ENUM_MEMBERS = 6;
  private static final int GEOMETRY_TYPE = 7;
  private static final int SIMPLE_PRIMARY_KEY = 8;
  private static final int PRIMARY_KEY_WITH_PREFIX = 9;
  private static final int MEMBER_DEFAULT_CHARSET = 10;
  private static final int COLUMN_VISIBILITY = 12;

  private final TableDef table;
  private final List<ColumnDef> columns;
  private final List<ColumnFormat> formats;
  private final EventBody out = new EventBody();

  /** {@code formats} are those of the declared columns. */
  TableMapEvent(TableDef table, List<ColumnFormat> formats) {
    this.table = table;
    this.columns = table.declaredColumns();
    this.formats = formats;
  }

  BinlogEvent build() {
    out.littleEndian(tableId(table), TABLE_ID_BYTES).littleEndian(EXACT_BIT_LENGTHS, 2);
    out.shortText(table.schema()).u8(0).shortText(table.name()).u8(0).packed(columns.size());
    EventBody metadata = new EventBody();
    for (ColumnFormat format : formats) {
      out.u8(format.type());
      metadata.littleEndian(format.metadata(), format.metadataBytes());
    }
    int nullable = out.counted(metadata.toBytes()).skip(Math.ceilDiv(columns.size(), Byte.SIZE));
    IntStream.range(0, columns.size())
        .filter(i -> columns.get(i).nullable())
        .forEach(i -> out.setBit(nullable, i));
    optionalFields();
    return new BinlogEvent(BinlogEvent.TABLE_MAP, out.toBytes());
  }

  private void optionalFields() {
    flags(
        SIGNEDNESS,
        having(ColumnFormat::numeric),
        column -> column.type().unsigned() || column.type().kind() == TypeKind.YEAR);
    collations(DEFAULT_CHARSET, having(ColumnFormat::string));
    field(
        GEOMETRY_TYPE,
        ofKind(TypeKind.GEOMETRY),
        (field, column) -> field.packed(column.type().length()));
    field(COLUMN_NAME, columns, (field, column) -> field.counted(column.name().getBytes(UTF_8)));
    collations(MEMBER_DEFAULT_CHARSET, having(ColumnFormat::hasMembers));
    field(SET_MEMBERS, ofKind(TypeKind.SET), TableMapEvent::members);
    field(ENUM_MEMBERS, ofKind(TypeKind.ENUM), TableMapEvent::members);
    List<IndexColumn> key = table.primary().columns();
    if (key.stream().anyMatch(part -> part.prefixLength() > 0)) {
      field(
          PRIMARY_KEY_WITH_PREFIX,
          key,
          (field, part) -> field.packed(part.column()).packed(part.prefixLength()));
    } else {
      field(SIMPLE_PRIMARY_KEY, key, (field, part) -> field.packed(part.column()));
    }
    flags(COLUMN_VISIBILITY, columns, column -> !column.invisible());
  }

  private List<ColumnDef> having(Predicate<ColumnFormat> test) {
    return IntStream.range(0, columns.size())
        .filter(i -> test.test(formats.get(i)))
        .mapToObj(columns::get)
        .toList();
  }

  private List<ColumnDef> ofKind(TypeKind kind) {
    return columns.stream().filter(column -> column.type().kind() == kind).toList();
  }

  private <T> void field(int type, List<T> items, BiConsumer<EventBody, T> writer) {
    EventBody field = new EventBody();
    items.forEach(item -> writer.accept(field, item));
    field(type, field);
  }

  private void field(int type, EventBody field) {
    if (field.length() > 0) {
      out.u8(type).counted(field.toBytes());
    }
  }

  /** These bitmaps begin with the highest bit. */
  private void flags(int type, List<ColumnDef> flagged, Predicate<ColumnDef> test) {
    EventBody field = new EventBody();
    field.skip(Math.ceilDiv(flagged.size(), Byte.SIZE));
    IntStream.range(0, flagged.size())
        .filter(i -> test.test(flagged.get(i)))
        .forEach(i -> field.setBit(0, i ^ 7));
    field(type, field);
  }

  /**
   * Writes the most frequent collation and the exceptions, or all under the next type if that is
   * shorter.
   */
  private void collations(int defaultType, List<ColumnDef> strings) {
    List<Integer> ids =
        strings.stream().map(column -> column.type().collation().current().id()).toList();
    int common =
        ids.stream()
            .distinct()
            .sorted()
            .max(Comparator.comparingInt(id -> Collections.frequency(ids, id)))
            .orElse(0);
    EventBody all = new EventBody();
    EventBody exceptions = new EventBody().packed(common);
    for (int i = 0; i < ids.size(); i++) {
      all.packed(ids.get(i));
      if (ids.get(i) != common) {
        exceptions.packed(i).packed(ids.get(i));
      }
    }
    if (all.length() < exceptions.length()) {
      field(defaultType + 1, all);
    } else {
      field(defaultType, exceptions);
    }
  }

  private static void members(EventBody field, ColumnDef column) {
    TextCodec codec = TextCodec.of(column.type().collation());
    field.packed(column.type().members().size());
    column.type().members().forEach(member -> field.counted(codec.encode(member)));
  }

  /** Changes with the definition, because consumers cache a table's columns under this number. */
  static long tableId(TableDef table) {
    return table.id() + (table.version() << Integer.SIZE);
  }
}
