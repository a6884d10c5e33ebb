package io.polarj.binlog.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.value.charset.TextCodec;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Writes what MySQL adds to a table map for binlog_row_metadata = FULL. It has no reader, because a
 * follower takes these facts from its own table. Single use.
 */
final class OptionalMetadata {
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
  private final FieldWriter out = new FieldWriter();

  /** {@code formats} are those of the declared columns. */
  OptionalMetadata(TableDef table, List<ColumnFormat> formats) {
    this.table = table;
    this.columns = table.declaredColumns();
    this.formats = formats;
  }

  byte[] toBytes() {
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
    field(SET_MEMBERS, ofKind(TypeKind.SET), OptionalMetadata::members);
    field(ENUM_MEMBERS, ofKind(TypeKind.ENUM), OptionalMetadata::members);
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
    return out.toBytes();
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

  private <T> void field(int type, List<T> items, BiConsumer<FieldWriter, T> writer) {
    FieldWriter field = new FieldWriter();
    items.forEach(item -> writer.accept(field, item));
    field(type, field);
  }

  private void field(int type, FieldWriter field) {
    if (field.length() > 0) {
      out.u8(type).counted(field.toBytes());
    }
  }

  /** These bitmaps begin with the highest bit. */
  private void flags(int type, List<ColumnDef> flagged, Predicate<ColumnDef> test) {
    FieldWriter field = new FieldWriter();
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
    FieldWriter all = new FieldWriter();
    FieldWriter exceptions = new FieldWriter().packed(common);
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

  private static void members(FieldWriter field, ColumnDef column) {
    TextCodec codec = TextCodec.of(column.type().collation());
    field.packed(column.type().members().size());
    column.type().members().forEach(member -> field.counted(codec.encode(member)));
  }
}
