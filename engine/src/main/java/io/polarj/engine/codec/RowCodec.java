package io.polarj.engine.codec;

import io.polarj.engine.api.ColumnValues;
import io.polarj.engine.api.Row;
import io.polarj.engine.codec.ColumnForm.Shape;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.math.BigDecimal;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * The row format. Each column can be read without decoding the others. Immutable.
 *
 * <pre>
 * u8  flags: bit 0: offsets are u32, else u16; bit 1: the row version is above 0
 * u16 the row version (see {@link RowLayout}), or in version 0 the number of columns stored
 * null bitmap, one bit per stored column, lowest bit first
 * fixed-width columns in storage order (NULL: zeros), numbers little-endian
 * the end of each other column, counted from the end of this table of offsets
 * their bytes (UTF-8 for characters)
 * </pre>
 */
public final class RowCodec {
  private static final int WIDE = 1;
  private static final int VERSIONED = 2;
  private static final int HEADER = 3;
  private static final VarHandle SHORT =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final ColumnForm[] forms;
  private final RowLayout layout;
  private final int initialColumns;

  /** By row version, filled on first use. A race only creates an equal immutable object. */
  private final RowFormat[] formats;

  /** Supplies the columns that a row lacks. */
  private final StoredRow defaults;

  public RowCodec(TableDef table) {
    this(table.columns());
  }

  public RowCodec(List<ColumnDef> columns) {
    this(columns, RowLayout.initial(columns));
  }

  public RowCodec(List<ColumnDef> columns, RowLayout layout) {
    this.layout = layout;
    forms = columns.stream().map(c -> new ColumnForm(c.type())).toArray(ColumnForm[]::new);
    initialColumns = (int) layout.fields().stream().filter(field -> field.storedIn(0)).count();
    formats = new RowFormat[layout.version() + 1];
    byte[] stored = layout.defaults();
    defaults =
        new StoredRow(this, stored.length > 0 ? stored : encode(new Object[forms.length], 0), 0);
  }

  /** The bytes of a new row before its variable-length data, unless its offsets are wide. */
  public int fixedBytes() {
    RowFormat format = format(layout.version());
    return HEADER + format.bitmapBytes + format.fixedBytes + format.variableFields * Short.BYTES;
  }

  /** No row of any version has more bytes before its variable-length data. */
  public int maxFixedBytes() {
    RowFormat format = new RowFormat(layout.fields(), forms.length);
    return HEADER + format.bitmapBytes + format.fixedBytes + format.variableFields * Integer.BYTES;
  }

  /** Where the row ends. The array may be cut anywhere after {@link #maxFixedBytes} of the row. */
  public int end(byte[] bytes, int offset) {
    StoredRow row = new StoredRow(this, bytes, offset);
    int last = row.format.variableFields - 1;
    return last < 0 ? row.dataAt : row.dataAt + row.storedEnd(last);
  }

  /** How long such an array must be for the column to be read from it. */
  public int end(byte[] bytes, int offset, int column) {
    StoredRow row = new StoredRow(this, bytes, offset);
    return row.lacks(column) || forms[column].width() > 0 || row.isNull(column)
        ? row.dataAt
        : row.dataAt + row.storedEnd(row.format.positions[column]);
  }

  private RowFormat format(int version) {
    RowFormat format = formats[version];
    if (format == null) {
      format =
          new RowFormat(
              layout.fields().stream().filter(field -> field.storedIn(version)).toList(),
              forms.length);
      formats[version] = format;
    }
    return format;
  }

  private RowFormat formatOfHeader(boolean versioned, int number) {
    if (versioned ? number > layout.version() : number > initialColumns) {
      throw new EngineException.Corruption(
          versioned
              ? "row has version " + number + ", its table has " + layout.version()
              : "row has " + number + " columns, its table has " + initialColumns);
    }
    if (versioned || number == initialColumns) {
      return format(versioned ? number : 0);
    }
    return new RowFormat(layout.fields().subList(0, number), forms.length);
  }

  public int columns() {
    return forms.length;
  }

  /** Encodes a row after {@code headroom} zero bytes, which the caller fills in. */
  public byte[] encode(Object[] values, int headroom) {
    return encode(values, headroom, layout.version());
  }

  /**
   * Encodes new values for the row that is stored after {@code headroom} bytes. The row keeps its
   * row version while the columns added since have their defaults, so that it does not grow.
   */
  public byte[] encodeUpdate(Object[] values, byte[] stored, int headroom) {
    boolean versioned = (stored[headroom] & VERSIONED) != 0;
    int version = versioned ? (short) SHORT.get(stored, headroom + 1) & 0xffff : 0;
    boolean keeps = version < layout.version() && represents(format(version), values);
    return encode(values, headroom, keeps ? version : layout.version());
  }

  /**
   * A copy of the stored row in which these columns have their element of {@code values}. Returns
   * null unless each new value takes exactly the place of the old one, and neither is NULL.
   */
  public byte[] overwritten(byte[] stored, int headroom, int[] columns, Object[] values) {
    StoredRow copy = new StoredRow(this, stored.clone(), headroom);
    for (int column : columns) {
      if (!copy.overwrite(column, values[column])) {
        return null;
      }
    }
    return copy.bytes;
  }

  private boolean represents(RowFormat format, Object[] values) {
    for (int i = 0; i < forms.length; i++) {
      if (format.bits[i] == RowFormat.ABSENT && !Objects.deepEquals(values[i], defaults.get(i))) {
        return false;
      }
    }
    return true;
  }

  private byte[] encode(Object[] values, int headroom, int version) {
    int count = forms.length;
    if (values.length != count) {
      throw new IllegalArgumentException(values.length + " values for " + count + " columns");
    }
    RowFormat format = format(version);
    byte[][] variable = new byte[format.variableFields][];
    long data = variableValues(format, values, variable);
    int fixedAt = headroom + HEADER + format.bitmapBytes;
    int offsetsAt = fixedAt + format.fixedBytes;
    boolean wide = data > 0xffff;
    long total = offsetsAt + (long) variable.length * (wide ? 4 : 2) + data;
    if (total > Integer.MAX_VALUE - 16) {
      throw new EngineException.TooLarge("row of " + total + " bytes");
    }
    byte[] bytes = new byte[(int) total];
    bytes[headroom] = (byte) ((wide ? WIDE : 0) | (version > 0 ? VERSIONED : 0));
    SHORT.set(bytes, headroom + 1, (short) (version > 0 ? version : initialColumns));
    for (int i = 0; i < count; i++) {
      if (format.bits[i] == RowFormat.ABSENT) {
        continue;
      }
      if (values[i] == null) {
        bytes[headroom + HEADER + format.bits[i] / 8] |= (byte) (1 << format.bits[i] % 8);
      } else if (forms[i].width() > 0) {
        writeFixed(bytes, fixedAt + format.positions[i], forms[i], values[i]);
      }
    }
    writeVariable(bytes, offsetsAt, wide, variable);
    return bytes;
  }

  private long variableValues(RowFormat format, Object[] values, byte[][] variable) {
    long total = 0;
    for (int i = 0; i < forms.length; i++) {
      if (values[i] == null || forms[i].width() > 0 || format.bits[i] == RowFormat.ABSENT) {
        continue;
      }
      byte[] bytes = variableBytes(values[i]);
      variable[format.positions[i]] = bytes;
      total += bytes.length;
    }
    return total;
  }

  private static byte[] variableBytes(Object value) {
    return value instanceof String s ? s.getBytes(StandardCharsets.UTF_8) : (byte[]) value;
  }

  private static void writeFixed(byte[] target, int offset, ColumnForm form, Object value) {
    if (form.shape() == Shape.DECIMAL) {
      form.writeDecimal((BigDecimal) value, target, offset);
    } else {
      writeNumber(target, offset, form.width(), form.toNumber(value));
    }
  }

  private static void writeVariable(byte[] target, int offsetsAt, boolean wide, byte[][] values) {
    int dataAt = offsetsAt + values.length * (wide ? 4 : 2);
    int end = 0;
    for (int i = 0; i < values.length; i++) {
      if (values[i] != null) {
        System.arraycopy(values[i], 0, target, dataAt + end, values[i].length);
        end += values[i].length;
      }
      if (wide) {
        INT.set(target, offsetsAt + i * 4, end);
      } else {
        SHORT.set(target, offsetsAt + i * 2, (short) end);
      }
    }
  }

  private static void writeNumber(byte[] target, int offset, int width, long number) {
    if (width == 8) {
      LONG.set(target, offset, number);
    } else if (width == 4) {
      INT.set(target, offset, (int) number);
    } else {
      for (int i = 0; i < width; i++) {
        target[offset + i] = (byte) (number >>> (i * 8));
      }
    }
  }

  /** The row from {@code offset} to the end of the array, which is not copied. */
  public Row row(byte[] bytes, int offset) {
    return new StoredRow(this, bytes, offset);
  }

  /** Receives the values of one column, in the forms that {@link ColumnValues} describes. */
  public interface FieldSink {
    void addNull();

    void addNumber(long number);

    /** The stored bytes of a value, which {@link #value} decodes. */
    void addBytes(byte[] bytes, int from, int to);
  }

  /** Passes each of the columns of the row at {@code offset} to its sink, without boxing. */
  public void read(byte[] bytes, int offset, int[] columns, FieldSink[] sinks) {
    StoredRow row = new StoredRow(this, bytes, offset);
    for (int i = 0; i < columns.length; i++) {
      (row.lacks(columns[i]) ? defaults : row).read(columns[i], sinks[i]);
    }
  }

  /** Decodes the bytes that a {@link FieldSink} has received for the column. */
  public Object value(int column, byte[] bytes, int from, int to) {
    ColumnForm form = forms[column];
    return switch (form.shape()) {
      case NUMBER -> form.fromNumber(readNumber(form, bytes, from));
      case DECIMAL -> form.readDecimal(bytes, from);
      case BYTES -> Arrays.copyOfRange(bytes, from, to);
      case CHARACTERS ->
          from == to
              ? form.emptyText()
              : new String(bytes, from, to - from, StandardCharsets.UTF_8);
    };
  }

  private static long readNumber(ColumnForm form, byte[] bytes, int offset) {
    int width = form.width();
    long number = 0;
    if (offset + Long.BYTES <= bytes.length) {
      number = (long) LONG.get(bytes, offset);
    } else {
      for (int i = 0; i < width; i++) {
        number |= (bytes[offset + i] & 0xffL) << (i * 8);
      }
    }
    int unused = 64 - width * 8;
    return form.signed() ? number << unused >> unused : number << unused >>> unused;
  }

  /** Decodes all columns of the row that begins at {@code offset}. */
  public Object[] decode(byte[] bytes, int offset) {
    return row(bytes, offset).toArray();
  }

  /** A row in its stored form. Offsets read from it are checked against the array's bounds. */
  private static final class StoredRow implements Row {
    private final RowCodec codec;
    private final byte[] bytes;
    private final int nullsAt;
    private final RowFormat format;
    private final int fixedAt;
    private final int offsetsAt;
    private final int dataAt;
    private final boolean wide;

    StoredRow(RowCodec codec, byte[] bytes, int offset) {
      if (offset < 0 || offset + HEADER > bytes.length) {
        throw new EngineException.Corruption("row of " + bytes.length + " bytes is truncated");
      }
      this.codec = codec;
      this.bytes = bytes;
      wide = (bytes[offset] & WIDE) != 0;
      format =
          codec.formatOfHeader(
              (bytes[offset] & VERSIONED) != 0, (short) SHORT.get(bytes, offset + 1) & 0xffff);
      nullsAt = offset + HEADER;
      fixedAt = nullsAt + format.bitmapBytes;
      offsetsAt = fixedAt + format.fixedBytes;
      dataAt = offsetsAt + format.variableFields * (wide ? 4 : 2);
      if (dataAt > bytes.length) {
        throw new EngineException.Corruption("row of " + bytes.length + " bytes is truncated");
      }
    }

    @Override
    public int columns() {
      return codec.forms.length;
    }

    @Override
    public boolean isNull(int column) {
      int bit = format.bits[column];
      return lacks(column)
          ? codec.defaults.isNull(column)
          : (bytes[nullsAt + (bit >> 3)] & 1 << (bit & 7)) != 0;
    }

    private boolean lacks(int column) {
      return format.bits[column] == RowFormat.ABSENT;
    }

    @Override
    public Object get(int column) {
      if (lacks(column)) {
        return codec.defaults.get(column);
      }
      ColumnForm form = codec.forms[column];
      if (isNull(column)) {
        return null;
      }
      int at = fixedAt + format.positions[column];
      return form.width() > 0
          ? codec.value(column, bytes, at, at + form.width())
          : codec.value(column, bytes, start(column), end(column));
    }

    void read(int column, FieldSink sink) {
      ColumnForm form = codec.forms[column];
      int at = fixedAt + format.positions[column];
      if (isNull(column)) {
        sink.addNull();
      } else if (form.width() == 0) {
        sink.addBytes(bytes, start(column), end(column));
      } else if (form.shape() == Shape.DECIMAL) {
        sink.addNumber(form.readUnscaled(bytes, at));
      } else if (form.type().kind() == TypeKind.FLOAT) {
        float number = Float.intBitsToFloat((int) readNumber(form, bytes, at));
        sink.addNumber(Double.doubleToRawLongBits(number));
      } else if (ColumnValues.isNumber(form.type())) {
        sink.addNumber(readNumber(form, bytes, at));
      } else {
        sink.addBytes(bytes, at, at + form.width());
      }
    }

    @Override
    public long getLong(int column) {
      return lacks(column)
          ? codec.defaults.getLong(column)
          : readNumber(codec.forms[column], bytes, fixedAt + format.positions[column]);
    }

    @Override
    public byte[] getBytes(int column) {
      if (lacks(column)) {
        return codec.defaults.getBytes(column);
      }
      if (isNull(column)) {
        return null;
      }
      if (codec.forms[column].width() == 0) {
        byte[] stored = variable(column);
        return stored.length > 0
            ? stored
            : codec.forms[column].emptyText().getBytes(StandardCharsets.UTF_8);
      }
      return get(column).toString().getBytes(StandardCharsets.UTF_8);
    }

    private boolean overwrite(int column, Object value) {
      if (value == null || lacks(column) || isNull(column)) {
        return false;
      }
      ColumnForm form = codec.forms[column];
      if (form.width() > 0) {
        writeFixed(bytes, fixedAt + format.positions[column], form, value);
        return true;
      }
      byte[] data = variableBytes(value);
      if (data.length != end(column) - start(column)) {
        return false;
      }
      System.arraycopy(data, 0, bytes, start(column), data.length);
      return true;
    }

    private byte[] variable(int column) {
      int from = start(column);
      byte[] copy = new byte[end(column) - from];
      System.arraycopy(bytes, from, copy, 0, copy.length);
      return copy;
    }

    private int start(int column) {
      int index = format.positions[column];
      return index == 0 ? dataAt : dataAt + storedEnd(index - 1);
    }

    private int end(int column) {
      int end = dataAt + storedEnd(format.positions[column]);
      if (end < start(column) || end > bytes.length) {
        throw new EngineException.Corruption("a column offset lies outside its row");
      }
      return end;
    }

    private int storedEnd(int index) {
      return wide
          ? (int) INT.get(bytes, offsetsAt + index * 4)
          : (short) SHORT.get(bytes, offsetsAt + index * 2) & 0xffff;
    }
  }
}
