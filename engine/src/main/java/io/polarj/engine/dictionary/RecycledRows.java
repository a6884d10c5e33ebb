package io.polarj.engine.dictionary;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.api.RecycleBin;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.PartitionName;
import io.polarj.engine.schema.Recycled;
import io.polarj.engine.schema.TableDef;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The dictionary rows of the recycle bin. A recycled table keeps its id and moves to the internal
 * schema, so recovery, purge, checks, backups and the cold store treat it like any other table.
 */
@NullMarked
public final class RecycledRows {
  private RecycledRows() {}

  /** The row that moves a table or a leaf into the bin. */
  public static StoredTable of(StoredTable table, Recycled origin, long version) {
    TableDef def = table.def();
    String name =
        "__" + IndexStructure.of(def).engineName().toLowerCase(Locale.ROOT) + "_" + def.id();
    TableDef marked =
        PartitionName.of(def) == null
            ? def.withExtension(Recycled.class, origin.withTable(def.name()))
            : def;
    return table.withDef(marked.withName(Catalog.INTERNAL_SCHEMA, name).withVersion(version));
  }

  static void write(DataOutputStream out, Recycled origin) throws IOException {
    TableCodec.string(out, origin.cause().name());
    TableCodec.string(out, origin.schema());
    TableCodec.string(out, origin.table());
    out.writeLong(origin.micros());
    out.writeLong(origin.expiryMicros());
  }

  static Recycled read(DataInputStream in) throws IOException {
    return new Recycled(
        Recycled.Cause.valueOf(TableCodec.string(in)),
        TableCodec.string(in),
        TableCodec.string(in),
        in.readLong(),
        in.readLong());
  }

  /** The definition of a schema's entry. */
  static String encodeSchema(Collation collation, Map<ObjectKey, String> objects) {
    byte[] batch = ObjectRows.batch(List.copyOf(objects.keySet()), new CatalogObjects(objects));
    return collation.sqlName() + " " + Base64.getEncoder().encodeToString(batch);
  }

  public static RecycleBin.SchemaContents decodeSchema(String definition) {
    String[] fields = definition.split(" ", 2);
    return new RecycleBin.SchemaContents(
        Dictionary.collation(fields[0]),
        new CatalogObjects(ObjectRows.decodeBatch(Base64.getDecoder().decode(fields[1]))));
  }
}
