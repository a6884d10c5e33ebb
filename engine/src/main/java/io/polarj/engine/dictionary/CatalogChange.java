package io.polarj.engine.dictionary;

import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.schema.Collation;
import java.util.Map;
import java.util.SortedMap;

/**
 * The dictionary rows that a {@link CatalogView} must read again.
 *
 * @param tables the changed tables by id, with null for a dropped one
 * @param schemas all schemas with their collations, or null if none has changed
 * @param objects all catalog objects, in the same snapshot as before if none has changed
 */
record CatalogChange(
    Map<Long, StoredTable> tables, SortedMap<String, Collation> schemas, CatalogObjects objects) {}
