package io.polarj.engine.dictionary;

import io.polarj.engine.codec.RowLayout;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.CheckConstraint;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.Constraint;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.Generation;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.IndexOptions;
import io.polarj.engine.schema.KeyVersions;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableExtension;
import io.polarj.engine.schema.TypeKind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The stored form of a table's definition: big-endian, strings as {u32 length, UTF-8}, enums by
 * name, lists as {u16 count, elements}; the first byte is the format's number. Format 1 is still
 * read: it lacks the row layout and the last fields of columns and indexes, and its collations have
 * key version 1. Format 3 appends the extensions ({@link ExtensionFormat}), and is written only for
 * a table that has some.
 */
final class TableCodec {
  private static final int FORMAT = 2;
  private static final int EXTENDED_FORMAT = 3;
  private static final int NULL = -1;
  private static final byte CHECK = 'C';
  private static final byte FOREIGN_KEY = 'F';

  private TableCodec() {}

  static byte[] encode(StoredTable table) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(512);
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      TableDef def = table.def();
      List<TableExtension> extensions = new ArrayList<>(def.extensions());
      ColumnAttributes.of(def).ifPresent(extensions::add);
      IndexAttributes.of(def).ifPresent(extensions::add);
      VectorAttributes.of(def).ifPresent(extensions::add);
      out.writeByte(extensions.isEmpty() ? FORMAT : EXTENDED_FORMAT);
      out.writeLong(def.id());
      out.writeLong(def.version());
      string(out, def.schema());
      string(out, def.name());
      out.writeShort(def.columns().size());
      for (ColumnDef column : def.columns()) {
        column(out, column);
      }
      out.writeShort(def.indexes().size());
      for (int i = 0; i < def.indexes().size(); i++) {
        index(out, def.indexes().get(i), table.indexes().get(i));
      }
      out.writeShort(def.options().size());
      for (Map.Entry<String, String> option : new TreeMap<>(def.options()).entrySet()) {
        string(out, option.getKey());
        string(out, option.getValue());
      }
      out.writeInt(def.constraints().size());
      for (Constraint constraint : def.constraints()) {
        constraint(out, constraint);
      }
      layout(out, table.layout());
      if (!extensions.isEmpty()) {
        ExtensionFormat.writeAll(out, extensions, ExtensionFormat.ALL);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static void column(DataOutputStream out, ColumnDef column) throws IOException {
    string(out, column.name());
    ColumnType type = column.type();
    string(out, type.kind().name());
    out.writeBoolean(type.unsigned());
    out.writeInt(type.length());
    out.writeInt(type.scale());
    string(out, type.collation().name());
    strings(out, type.members());
    out.writeBoolean(column.nullable());
    string(out, column.defaultSql());
    out.writeBoolean(column.autoIncrement());
    out.writeBoolean(column.onUpdateNow());
    string(out, column.comment());
    out.writeBoolean(type.zerofill());
    out.writeBoolean(column.explicitCollation());
    out.writeBoolean(column.generated());
    if (column.generated()) {
      string(out, column.generation().sql());
      string(out, column.generation().kind().name());
    }
  }

  private static void index(DataOutputStream out, IndexDef index, StoredTable.StoredIndex stored)
      throws IOException {
    out.writeLong(index.id());
    string(out, index.name());
    out.writeBoolean(index.primary());
    out.writeBoolean(index.unique());
    out.writeShort(index.columns().size());
    for (IndexColumn part : index.columns()) {
      out.writeInt(part.column());
      out.writeInt(part.prefixLength());
      out.writeBoolean(part.descending());
    }
    out.writeInt(stored.rootPageNo());
    out.writeLong(stored.builtLsn());
    string(out, index.options().comment());
    out.writeBoolean(index.options().visible());
    out.writeBoolean(index.options().usingBtree());
    out.writeBoolean(index.options().implicit());
    string(out, index.kind().name());
  }

  private static void constraint(DataOutputStream out, Constraint constraint) throws IOException {
    string(out, constraint.name());
    switch (constraint) {
      case CheckConstraint check -> {
        out.writeByte(CHECK);
        string(out, check.condition());
        out.writeBoolean(check.enforced());
      }
      case ForeignKey key -> {
        out.writeByte(FOREIGN_KEY);
        strings(out, key.columns());
        string(out, key.parentSchema());
        string(out, key.parentTable());
        strings(out, key.parentColumns());
        string(out, key.onDelete().name());
        string(out, key.onUpdate().name());
      }
    }
  }

  private static void layout(DataOutputStream out, RowLayout layout) throws IOException {
    out.writeByte(layout.version());
    out.writeInt(layout.fields().size());
    for (RowLayout.Field field : layout.fields()) {
      out.writeShort(field.column());
      out.writeByte(field.width());
      out.writeByte(field.first());
      out.writeByte(field.last());
    }
    out.writeInt(layout.defaults().length);
    out.write(layout.defaults());
  }

  static void strings(DataOutputStream out, List<String> values) throws IOException {
    out.writeShort(values.size());
    for (String value : values) {
      string(out, value);
    }
  }

  static void string(DataOutputStream out, String value) throws IOException {
    if (value == null) {
      out.writeInt(NULL);
      return;
    }
    byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  static StoredTable decode(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      int format = in.readByte();
      if (format < 1 || format > EXTENDED_FORMAT) {
        throw new EngineException.Corruption("table definition of unknown format " + format);
      }
      long id = in.readLong();
      long version = in.readLong();
      String schema = string(in);
      String name = string(in);
      List<ColumnDef> columns = new ArrayList<>();
      for (int n = in.readUnsignedShort(); n > 0; n--) {
        columns.add(column(in, format));
      }
      List<IndexDef> indexes = new ArrayList<>();
      List<StoredTable.StoredIndex> stored = new ArrayList<>();
      for (int n = in.readUnsignedShort(); n > 0; n--) {
        index(in, format, columns.size(), indexes, stored);
      }
      Map<String, String> options = new LinkedHashMap<>();
      for (int n = in.readUnsignedShort(); n > 0; n--) {
        options.put(string(in), string(in));
      }
      List<Constraint> constraints = format == 1 ? extractChecks(options) : constraints(in);
      TableDef def =
          new TableDef(id, version, schema, name, columns, indexes, options, constraints);
      RowLayout layout = format == 1 ? RowLayout.initial(columns) : layout(in, columns.size());
      if (format == EXTENDED_FORMAT) {
        def =
            withExtensions(
                def, ExtensionFormat.readAll(in, schema + "." + name, ExtensionFormat.ALL));
      }
      return new StoredTable(KeyVersions.upgradeUnindexed(def), stored, layout);
    } catch (IOException | IllegalArgumentException e) {
      throw new EngineException.Corruption("table definition cannot be read: " + e.getMessage());
    }
  }

  private static TableDef withExtensions(TableDef table, List<TableExtension> stored) {
    TableDef def = table;
    List<TableExtension> others = new ArrayList<>();
    for (TableExtension extension : stored) {
      switch (extension) {
        case ColumnAttributes columns -> def = columns.applyTo(def);
        case IndexAttributes indexes -> def = indexes.applyTo(def);
        case VectorAttributes vectors -> def = vectors.applyTo(def);
        default -> others.add(extension);
      }
    }
    return def.withExtensions(others);
  }

  private static ColumnDef column(DataInputStream in, int format) throws IOException {
    String name = string(in);
    TypeKind kind = TypeKind.valueOf(string(in));
    boolean unsigned = in.readBoolean();
    int length = in.readInt();
    int scale = in.readInt();
    Collation collation = Collation.valueOf(string(in));
    List<String> members = strings(in);
    ColumnType type = new ColumnType(kind, unsigned, length, scale, collation, members);
    ColumnDef column =
        new ColumnDef(
            name,
            type,
            in.readBoolean(),
            string(in),
            in.readBoolean(),
            in.readBoolean(),
            string(in));
    if (format == 1) {
      return column.withType(type.withCollation(withKeyVersion1(collation)));
    }
    return column
        .withType(in.readBoolean() ? type.withZerofill() : type)
        .withExplicitCollation(in.readBoolean())
        .withGeneration(
            in.readBoolean()
                ? new Generation(string(in), Generation.Kind.valueOf(string(in)))
                : null);
  }

  private static Collation withKeyVersion1(Collation collation) {
    return switch (collation) {
      case UTF8MB4_0900_AI_CI -> Collation.UTF8MB4_0900_AI_CI_V1;
      case UTF8MB4_GENERAL_CI -> Collation.UTF8MB4_GENERAL_CI_V1;
      default -> collation;
    };
  }

  private static void index(
      DataInputStream in,
      int format,
      int columns,
      List<IndexDef> indexes,
      List<StoredTable.StoredIndex> stored)
      throws IOException {
    long id = in.readLong();
    String name = string(in);
    boolean primary = in.readBoolean();
    boolean unique = in.readBoolean();
    List<IndexColumn> parts = new ArrayList<>();
    for (int n = in.readUnsignedShort(); n > 0; n--) {
      int column = in.readInt();
      if (column < 0 || column >= columns) {
        throw new IOException("index " + name + " of column " + column);
      }
      parts.add(new IndexColumn(column, in.readInt(), format > 1 && in.readBoolean()));
    }

    stored.add(new StoredTable.StoredIndex(id, in.readInt(), in.readLong()));
    IndexOptions options =
        format == 1
            ? IndexOptions.DEFAULT
            : new IndexOptions(
                string(in),
                in.readBoolean(),
                in.readBoolean(),
                in.readBoolean(),
                IndexKind.valueOf(string(in)));
    indexes.add(new IndexDef(id, name, primary, unique, parts, options));
  }

  /** Format 1 stored each CHECK constraint as a table option named "CHECK name". */
  private static List<Constraint> extractChecks(Map<String, String> options) {
    String prefix = "CHECK ";
    List<Constraint> checks = new ArrayList<>();
    for (String option : List.copyOf(options.keySet())) {
      if (option.startsWith(prefix)) {
        checks.add(
            new CheckConstraint(option.substring(prefix.length()), options.remove(option), true));
      }
    }
    return checks;
  }

  private static List<Constraint> constraints(DataInputStream in) throws IOException {
    List<Constraint> constraints = new ArrayList<>();
    for (int n = in.readInt(); n > 0; n--) {
      String name = string(in);
      constraints.add(
          switch (in.readByte()) {
            case CHECK -> new CheckConstraint(name, string(in), in.readBoolean());
            case FOREIGN_KEY ->
                new ForeignKey(
                    name,
                    strings(in),
                    string(in),
                    string(in),
                    strings(in),
                    ForeignKey.Action.valueOf(string(in)),
                    ForeignKey.Action.valueOf(string(in)));
            default -> throw new IOException("constraint " + name + " of an unknown kind");
          });
    }
    return constraints;
  }

  private static RowLayout layout(DataInputStream in, int columns) throws IOException {
    int version = in.readUnsignedByte();
    List<RowLayout.Field> fields = new ArrayList<>();
    for (int n = in.readInt(); n > 0; n--) {
      int column = in.readShort();
      if (column < RowLayout.NONE || column >= columns) {
        throw new IOException("stored field of column " + column);
      }
      fields.add(
          new RowLayout.Field(
              column, in.readUnsignedByte(), in.readUnsignedByte(), in.readUnsignedByte()));
    }
    return new RowLayout(version, fields, in.readNBytes(in.readInt()));
  }

  static List<String> strings(DataInputStream in) throws IOException {
    List<String> values = new ArrayList<>();
    for (int n = in.readUnsignedShort(); n > 0; n--) {
      values.add(string(in));
    }
    return values;
  }

  static String string(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length == NULL) {
      return null;
    }
    if (length < 0 || length > in.available()) {
      throw new IOException("string of " + length + " bytes");
    }
    // Most names and options repeat across tables, and every node holds all definitions.
    return new String(in.readNBytes(length), StandardCharsets.UTF_8).intern();
  }
}
