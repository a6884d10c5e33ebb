package io.polarj.engine.codec;

import io.polarj.engine.api.EncodedKey;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.Posting;
import io.polarj.engine.api.Row;
import io.polarj.engine.codec.spatial.CellKeys;
import io.polarj.engine.codec.vector.VectorKeys;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.ArrayValues;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.PartialDates;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Encodes the keys of one index so that their unsigned lexicographic order is the SQL order.
 * Immutable.
 *
 * <p>A clustered key consists of the primary key columns, or the 8-byte row id if the primary key
 * is hidden. A secondary key consists of the index columns and the complete clustered key, so
 * entries are unique and their suffix locates the row. A FULLTEXT index has a word and its
 * frequency in place of the columns, a SPATIAL index has a cell, and a VECTOR index has {@link
 * VectorKeys}.
 */
public final class KeyCodec {
  /** The maximum key length, at which an inner page still has a fan-out of 5. */
  public static final int MAX_KEY_BYTES = 3072;

  private static final int ROW_ID_BYTES = 8;
  private static final KeyPart WORD = derivedPart("word", TypeKind.VARBINARY);
  private static final KeyPart FREQUENCY = derivedPart("frequency", TypeKind.INT);
  private static final KeyPart CELL = derivedPart("cell", TypeKind.BIGINT);
  private static final KeyPart VECTOR_CELL = derivedPart("cell", TypeKind.INT);
  private static final KeyPart VECTOR_WORD = derivedPart("code", TypeKind.BIGINT);

  private final TableDef table;
  private final IndexDef index;
  private final KeyPart[] own;
  private final KeyPart[] primary;
  private final boolean hiddenPrimary;

  /** The least cut of all parts. A key up to this length has no shortened part. */
  private final int leastCut;

  private final int maxBytes;

  public KeyCodec(TableDef table, IndexDef index) {
    this(KeyParts.of(table), index);
  }

  private KeyCodec(KeyParts parts, IndexDef index) {
    this.maxBytes = parts.limited() ? MAX_KEY_BYTES : Integer.MAX_VALUE;
    this.table = parts.table();
    this.index = index;
    this.own =
        switch (index.kind()) {
          case FULLTEXT -> new KeyPart[] {WORD, FREQUENCY};
          case SPATIAL -> new KeyPart[] {CELL};
          case VECTOR -> vectorParts();
          case BTREE, MULTI_VALUED -> parts.forIndex(index);
        };
    this.primary = index.primary() ? new KeyPart[0] : parts.forIndex(table.primary());
    this.hiddenPrimary = table.primary().columns().isEmpty();
    this.leastCut =
        Stream.concat(Arrays.stream(own), Arrays.stream(primary))
            .mapToInt(KeyPart::cut)
            .min()
            .orElse(KeyPart.NO_CUT);
  }

  /** A codec that shortens no part. Its keys are only for comparisons. */
  public KeyCodec whole() {
    return new KeyCodec(KeyParts.of(table).whole(), index);
  }

  /** Keys that tie in a shortened part share at least this many leading bytes. */
  public int leastCut() {
    return leastCut;
  }

  /** Whether scans of the index need an {@link ExactScan}. */
  public boolean shortensKeys() {
    return leastCut != KeyPart.NO_CUT && index.kind() == IndexKind.BTREE;
  }

  /**
   * The number of leading bytes of the key that are in the order of its values, ignoring the first
   * {@code equalParts} parts. Returns -1 if no later part is shortened.
   */
  int orderedLength(byte[] key, int equalParts) {
    int at = 0;
    for (int i = 0; key.length > leastCut && i < own.length + primary.length; i++) {
      int end = part(i).skip(key, at);
      if (i >= equalParts && part(i).isShortened(end - at)) {
        return at + part(i).cut();
      }
      at = end;
    }
    return -1;
  }

  /** Whether a part of the key is shortened, so that an {@link ExactScan} needs the whole row. */
  public boolean isShortened(byte[] key) {
    return shortensKeys() && orderedLength(key, 0) >= 0;
  }

  private static KeyPart derivedPart(String name, TypeKind kind) {
    return new KeyPart(ColumnDef.of(name, ColumnType.of(kind), false), new IndexColumn(-1, 0));
  }

  /** These only delimit and describe the bytes: a cell, and words of factors and signs. */
  private KeyPart[] vectorParts() {
    KeyPart[] parts = new KeyPart[2 + VectorKeys.words(firstColumn().type().length())];
    Arrays.fill(parts, VECTOR_WORD);
    parts[0] = VECTOR_CELL;
    return parts;
  }

  private ColumnDef firstColumn() {
    return table.columns().get(index.columns().getFirst().column());
  }

  public TableDef table() {
    return table;
  }

  /**
   * A key as text for diagnostics. Sort keys, binary values and row ids are shown in hexadecimal.
   */
  public String describe(byte[] key) {
    StringJoiner text = new StringJoiner(", ");
    int at = 0;
    for (int i = 0; i < own.length + primary.length; i++) {
      KeyPart part = part(i);
      int end = part.skip(key, at);
      Object value =
          part.isNull(key, at)
              ? "NULL"
              : part.decodable() ? part.read(key, at) : Arrays.copyOfRange(key, at, end);
      text.add(
          value instanceof byte[] bytes
              ? "0x" + HexFormat.of().formatHex(bytes)
              : value.toString());
      at = end;
    }
    if (hiddenPrimary) {
      text.add("0x" + HexFormat.of().formatHex(key, at, key.length));
    }
    return text.toString();
  }

  /** The error for a row whose key is already in this unique index. */
  public EngineException.DuplicateKey duplicate(Object[] row) {
    StringJoiner key = new StringJoiner("-");
    for (KeyPart part : own) {
      Object value = row[part.column()];
      key.add(
          switch (value) {
            case byte[] array when table.columns().get(part.column()).multiValued() ->
                ArrayValues.keys(array).stream()
                    .map(element -> new String(element, StandardCharsets.UTF_8))
                    .toList()
                    .toString();
            case byte[] bytes -> HexFormat.of().formatHex(bytes);
            case LocalDate date -> PartialDates.text(date);
            case LocalDateTime time ->
                PartialDates.text(time.toLocalDate())
                    + " "
                    + DateTimeFormatter.ISO_LOCAL_TIME.format(time);
            case null, default -> String.valueOf(value);
          });
    }
    return new EngineException.DuplicateKey(
        table.name(), index.primary() ? "PRIMARY" : index.name(), key.toString());
  }

  public IndexDef index() {
    return index;
  }

  /** Whether every column of the index and of the primary key can be decoded from an entry. */
  public static boolean decodable(TableDef table, IndexDef index) {
    KeyCodec codec = new KeyCodec(table, index);
    return Arrays.stream(codec.own).allMatch(KeyPart::decodable)
        && Arrays.stream(codec.primary).allMatch(KeyPart::decodable);
  }

  /** Whether that column of the table can be decoded from an entry of this index. */
  public boolean decodable(int column) {
    return decodablePart(column) >= 0;
  }

  /** The keys of all entries that a row has in this index, in ascending order. */
  public List<byte[]> entries(IntFunction<Object> row, long rowId) {
    return switch (index.kind()) {
      case BTREE -> List.of(key(row, rowId));
      case FULLTEXT -> postings(row, rowId);
      case SPATIAL -> cellKeys(row, rowId);
      case MULTI_VALUED -> elementKeys(row, rowId);
      case VECTOR -> List.of(vectorKey(row, rowId));
    };
  }

  /**
   * The {@link #entries} of an obsolete row version, which may be older than the index. One whose
   * values do not fit the index has never had entries in it.
   */
  public List<byte[]> obsoleteEntries(IntFunction<Object> row, long rowId) {
    try {
      return entries(row, rowId);
    } catch (EngineException.TooLarge | EngineException.WrongDimensions _) {
      return List.of();
    }
  }

  /** Whether the key is one of the row's {@link #entries}. */
  public boolean isEntryOf(byte[] key, Row row, long rowId) {
    return Collections.binarySearch(entries(row::get, rowId), key, Arrays::compareUnsigned) >= 0;
  }

  /** The key of a row in a BTREE index. {@code rowId} is used only with a hidden primary key. */
  public byte[] encode(Object[] row, long rowId) {
    return key(column -> row[column], rowId);
  }

  /** The key of a row in a BTREE index. {@code rowId} is used only with a hidden primary key. */
  public byte[] encode(Row row, long rowId) {
    return key(row::get, rowId);
  }

  private byte[] key(IntFunction<Object> row, long rowId) {
    ByteSink sink = new ByteSink(32);
    for (KeyPart part : own) {
      Object value = row.apply(part.column());
      if (part.lacks(value)) {
        throw new EngineException.RebuildRequired(
            table.name(), index.name(), "dates with a zero month or day");
      }
      part.write(sink, value);
    }
    return withClusteredKey(sink, row, rowId);
  }

  private List<byte[]> elementKeys(IntFunction<Object> row, long rowId) {
    int array = own[0].column();
    List<byte[]> elements = ArrayValues.keys((byte[]) row.apply(array));
    Set<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
    for (byte[] element : elements.isEmpty() ? Collections.<byte[]>singletonList(null) : elements) {
      keys.add(key(column -> column == array ? element : row.apply(column), rowId));
    }
    return List.copyOf(keys);
  }

  private List<byte[]> cellKeys(IntFunction<Object> row, long rowId) {
    byte[] geometry = (byte[]) row.apply(index.columns().getFirst().column());
    List<byte[]> keys = new ArrayList<>(4);
    for (long cell : CellKeys.of(geometry, index.options().grid())) {
      ByteSink sink = new ByteSink(32);
      CELL.write(sink, cell);
      keys.add(withClusteredKey(sink, row, rowId));
    }
    return keys;
  }

  private byte[] vectorKey(IntFunction<Object> row, long rowId) {
    byte[] vector = (byte[]) row.apply(index.columns().getFirst().column());
    ColumnDef column = firstColumn();
    if (vector.length != column.type().length()) {
      throw new EngineException.WrongDimensions(
          column.name(), column.type().length() / Float.BYTES, vector.length / Float.BYTES);
    }
    ByteSink sink = new ByteSink(32 + Long.BYTES * own.length);
    sink.putAll(VectorKeys.encode(vector, index.options().vector()));
    return withClusteredKey(sink, row, rowId);
  }

  private List<byte[]> postings(IntFunction<Object> row, long rowId) {
    List<String> texts =
        index.columns().stream().map(part -> (String) row.apply(part.column())).toList();
    Map<EncodedKey, Integer> frequencies = Tokenizer.of(table, index).frequencies(texts);
    List<byte[]> keys = new ArrayList<>(frequencies.size());
    frequencies.forEach((word, frequency) -> {
      ByteSink sink = new ByteSink(32);
      WORD.write(sink, word.bytes());
      FREQUENCY.write(sink, frequency.longValue());
      keys.add(withClusteredKey(sink, row, rowId));
    });
    keys.sort(Arrays::compareUnsigned);
    return keys;
  }

  private byte[] withClusteredKey(ByteSink sink, IntFunction<Object> row, long rowId) {
    for (KeyPart part : primary) {
      part.write(sink, row.apply(part.column()));
    }
    if (hiddenPrimary) {
      sink.putBigEndian(rowId, ROW_ID_BYTES);
    }
    return checked(sink);
  }

  /**
   * The common prefix of all entries with these values in the leading index columns. With all
   * columns of the primary key, it is the clustered key.
   */
  public byte[] prefix(Object... values) {
    ByteSink sink = new ByteSink(32);
    for (int i = 0; i < values.length; i++) {
      own[i].write(sink, values[i]);
    }
    return checked(sink);
  }

  /** The encoded index columns of a row, without the clustered key. */
  public byte[] ownPrefix(Object[] row) {
    ByteSink sink = new ByteSink(32);
    for (KeyPart part : own) {
      part.write(sink, row[part.column()]);
    }
    return checked(sink);
  }

  /** The clustered key of a hidden primary key. */
  public static byte[] rowIdKey(long rowId) {
    ByteSink sink = new ByteSink(ROW_ID_BYTES);
    sink.putBigEndian(rowId, ROW_ID_BYTES);
    return sink.toArray();
  }

  /** The row id that a key of a table with a hidden primary key ends with. */
  public static long rowId(byte[] key) {
    if (key.length < ROW_ID_BYTES) {
      throw new EngineException.Corruption("a key of " + key.length + " bytes holds no row id");
    }
    long rowId = 0;
    for (int i = key.length - ROW_ID_BYTES; i < key.length; i++) {
      rowId = rowId << 8 | (key[i] & 0xff);
    }
    return rowId;
  }

  /** Whether a value of the index columns is NULL: such an entry violates no unique constraint. */
  public boolean hasNull(Object[] row) {
    for (KeyPart part : own) {
      if (row[part.column()] == null) {
        return true;
      }
    }
    return false;
  }

  /** Whether an index column of the entry with this key is NULL. */
  public boolean hasNull(byte[] key) {
    int at = 0;
    for (KeyPart part : own) {
      if (part.isNull(key, at)) {
        return true;
      }
      at = part.skip(key, at);
    }
    return false;
  }

  /** The length of the index columns in an entry's key. The clustered key follows them. */
  public int ownLength(byte[] key) {
    return prefixLength(key, own.length);
  }

  /** The length of the leading index columns in an entry's key. */
  public int prefixLength(byte[] key, int columns) {
    int at = 0;
    for (int i = 0; i < columns; i++) {
      at = own[i].skip(key, at);
    }
    return at;
  }

  /** The clustered key of the row that an entry of this index belongs to. */
  public byte[] clusteredKey(byte[] key) {
    return index.primary() ? key : Arrays.copyOfRange(key, ownLength(key), key.length);
  }

  /**
   * The encoded bounds of a range. For a prefix index and for shortened keys, they may cover more
   * than the range.
   */
  public KeyBounds bounds(KeyRange values) {
    return new BoundEncoder(this, inKeyOrder(values)).bounds();
  }

  /** Exchanges the ends of a range whose last bounded part is descending. */
  public KeyRange inKeyOrder(KeyRange range) {
    int parts =
        Math.max(
            range.low() == null ? 0 : range.low().length,
            range.high() == null ? 0 : range.high().length);
    return parts > 0 && part(parts - 1).descending()
        ? new KeyRange(
            /* low= */ range.high(),
            /* lowInclusive= */ range.highInclusive(),
            /* high= */ range.low(),
            /* highInclusive= */ range.lowInclusive())
        : range;
  }

  private int decodablePart(int column) {
    for (int i = 0; i < own.length; i++) {
      if (own[i].column() == column && own[i].decodable()) {
        return i;
      }
    }
    for (int i = 0; i < primary.length; i++) {
      if (primary[i].column() == column && primary[i].decodable()) {
        return own.length + i;
      }
    }
    return -1;
  }

  KeyPart part(int ordinal) {
    return ordinal < own.length ? own[ordinal] : primary[ordinal - own.length];
  }

  /**
   * The decodable columns of an entry as a row of the table; asking it for others throws {@code
   * IllegalArgumentException}. An entry of a FULLTEXT index is a {@link Posting}.
   */
  public Row row(byte[] key) {
    if (index.kind() == IndexKind.FULLTEXT) {
      return new Posting(
          new EncodedKey(clusteredKey(key)), (int) FREQUENCY.readLong(key, WORD.skip(key, 0)));
    }
    int[] offsets = new int[own.length + primary.length];
    int at = 0;
    for (int i = 0; i < offsets.length; i++) {
      offsets[i] = at;
      at = part(i).skip(key, at);
    }
    return new KeyRow(key, offsets);
  }

  private byte[] checked(ByteSink sink) {
    if (sink.length() > maxBytes) {
      throw new EngineException.TooLarge(
          "key of "
              + sink.length()
              + " bytes in index "
              + table.name()
              + "."
              + index.name()
              + "; the maximum is "
              + MAX_KEY_BYTES
              + ". At format level 0.3, ALTER TABLE ... FORCE lifts this limit");
    }
    return sink.toArray();
  }

  /** A row whose columns are decoded from a key. */
  private final class KeyRow implements Row {
    private final byte[] key;
    private final int[] offsets;

    KeyRow(byte[] key, int[] offsets) {
      this.key = key;
      this.offsets = offsets;
    }

    private int ordinal(int column) {
      int ordinal = decodablePart(column);
      if (ordinal < 0) {
        throw new IllegalArgumentException(
            "column " + column + " cannot be read from index " + index.name());
      }
      return ordinal;
    }

    @Override
    public int columns() {
      return table.columns().size();
    }

    @Override
    public boolean isNull(int column) {
      int ordinal = ordinal(column);
      return part(ordinal).isNull(key, offsets[ordinal]);
    }

    @Override
    public Object get(int column) {
      int ordinal = ordinal(column);
      return part(ordinal).read(key, offsets[ordinal]);
    }

    @Override
    public long getLong(int column) {
      int ordinal = ordinal(column);
      return part(ordinal).readLong(key, offsets[ordinal]);
    }

    @Override
    public byte[] getBytes(int column) {
      int ordinal = ordinal(column);
      return part(ordinal).readBytes(key, offsets[ordinal]);
    }
  }
}
