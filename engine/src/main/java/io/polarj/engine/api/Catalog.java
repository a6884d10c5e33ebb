package io.polarj.engine.api;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.TableDef;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The schemas and tables of a database. Their names are case-sensitive. Thread-safe. */
public interface Catalog {
  /** Holds the server's own tables. Only a lookup by name finds it and them. */
  String INTERNAL_SCHEMA = "#polarj";

  /** Changes with every DDL statement. */
  long version();

  List<String> schemas();

  boolean schemaExists(String schema);

  /** The default collation for new tables in the schema. */
  default Collation collation(String schema) {
    return Collation.UTF8MB4_0900_AI_CI;
  }

  /** The table, or null. */
  TableDef table(String schema, String table);

  List<TableDef> tables(String schema);

  /** The tables with a key in the index that starts with the prefix, by schema and name. */
  default List<TableDef> find(TableIndex index, String prefix) {
    return schemas().stream()
        .flatMap(schema -> tables(schema).stream())
        .filter(table -> index.matches(table, prefix))
        .sorted(Comparator.comparing(ObjectName::of))
        .toList();
  }

  /** The foreign keys that name this table as their parent. The table need not exist. */
  default List<Reference> referencesTo(ObjectName parent) {
    List<TableDef> children =
        find(Reference.byParent(), TableIndex.key(parent.schema(), parent.table()));
    return children.isEmpty()
        ? List.of()
        : Reference.declaredBy(children.stream()).stream()
            .filter(reference -> reference.parent().equals(parent))
            .toList();
  }

  /** The parents and children of a table. Some of the parents may not exist. */
  default List<ObjectName> relatedTables(ObjectName name) {
    List<Reference> own =
        Reference.declaredBy(Stream.ofNullable(table(name.schema(), name.table())));
    return Stream.concat(
            own.stream().map(Reference::parent),
            referencesTo(name).stream().map(reference -> ObjectName.of(reference.child())))
        .distinct()
        .toList();
  }

  /** The views, routines, triggers and accounts. */
  default CatalogObjects objects() {
    return CatalogObjects.NONE;
  }

  /** Like {@link #objects}, but needs no lease. Null while a replica has no catalog. */
  default CatalogObjects knownObjects() {
    return objects();
  }

  /** An estimate of the heap that the definitions and open tables use. Needs no lease. */
  @Internal
  default long heapBytes() {
    return 0;
  }
}
