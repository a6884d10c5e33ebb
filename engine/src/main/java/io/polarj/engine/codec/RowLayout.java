package io.polarj.engine.codec;

import io.polarj.engine.schema.ColumnDef;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The row versions of a table. Adding or dropping columns starts a new version and rewrites no row:
 * every row names the version that wrote it, and a rebuild returns the table to version 0.
 * Immutable.
 *
 * @param version the version of newly written rows
 * @param fields every column that any version stores, in storage order
 * @param defaults a row of the current version with the values of the columns that older rows lack;
 *     empty in version 0
 */
public record RowLayout(int version, List<Field> fields, byte[] defaults) {
  /** The limit bounds the size of a table's definition, which keeps its dropped columns. */
  public static final int MAX_VERSION = 255;

  /** The column of a dropped field, and the source of an added column. */
  public static final int NONE = -1;

  /**
   * A stored column, present in the versions from {@code first} to {@code last}.
   *
   * @param column its ordinal in the current definition, or {@link #NONE}
   * @param width its size in bytes, or 0 if that varies
   */
  public record Field(int column, int width, int first, int last) {
    boolean storedIn(int version) {
      return first <= version && version <= last;
    }
  }

  public RowLayout {
    fields = List.copyOf(fields);
  }

  /** The layout that stores the columns in the order of their definition. */
  public static RowLayout initial(List<ColumnDef> columns) {
    List<Field> fields =
        IntStream.range(0, columns.size()).mapToObj(i -> field(columns, i, 0)).toList();
    return new RowLayout(0, fields, new byte[0]);
  }

  /**
   * The layout of a new table. A long row is read from its start, so the types that can be longest
   * come last.
   */
  public static RowLayout longColumnsLast(List<ColumnDef> columns) {
    List<Field> fields = new ArrayList<>(initial(columns).fields);
    fields.sort(Comparator.comparingInt(field -> sizeClass(columns.get(field.column))));
    return new RowLayout(0, fields, new byte[0]);
  }

  private static int sizeClass(ColumnDef column) {
    return switch (column.type().kind()) {
      case TEXT, BLOB -> 1;
      case JSON, GEOMETRY -> 2;
      case MEDIUMTEXT, MEDIUMBLOB -> 3;
      case LONGTEXT, LONGBLOB -> 4;
      default -> 0;
    };
  }

  private static Field field(List<ColumnDef> columns, int column, int first) {
    return new Field(
        column, new ColumnForm(columns.get(column).type()).width(), first, MAX_VERSION);
  }

  /** Whether a change with these sources adds or drops a column, and so needs a new version. */
  public static boolean needsVersion(List<Integer> sources, int columnsBefore) {
    return sources.size() != columnsBefore || sources.contains(NONE);
  }

  /**
   * The layout after a change of columns. The remaining columns must keep their stored form.
   *
   * @param sources the old ordinal of each new column, or {@link #NONE} for an added one
   * @param addedValues the value of each added column in the existing rows, by its new ordinal
   */
  public RowLayout evolve(
      List<ColumnDef> before,
      List<ColumnDef> after,
      List<Integer> sources,
      Map<Integer, Object> addedValues) {
    int next = needsVersion(sources, before.size()) ? version + 1 : version;
    if (next > MAX_VERSION) {
      throw new IllegalArgumentException("the table has used all its row versions");
    }
    List<Field> evolved = new ArrayList<>();
    fields.forEach(field -> evolved.add(follow(field, after, sources)));
    Object[] old =
        version == 0 ? new Object[before.size()] : new RowCodec(before, this).decode(defaults, 0);
    Object[] values = new Object[after.size()];
    for (int i = 0; i < values.length; i++) {
      if (sources.get(i) == NONE) {
        evolved.add(field(after, i, next));
      }
      values[i] = sources.get(i) == NONE ? addedValues.get(i) : old[sources.get(i)];
    }
    RowLayout layout = new RowLayout(next, evolved, new byte[0]);
    return next == 0
        ? layout
        : new RowLayout(next, evolved, new RowCodec(after, layout).encode(values, 0));
  }

  private Field follow(Field field, List<ColumnDef> after, List<Integer> sources) {
    if (field.column == NONE) {
      return field;
    }
    int column = sources.indexOf(field.column);
    if (column < 0) {
      return new Field(NONE, field.width, field.first, version);
    }
    Field moved = field(after, column, field.first);
    if (moved.width != field.width) {
      throw new IllegalArgumentException(
          "column " + after.get(column).name() + " changes its stored form");
    }
    return moved;
  }
}
