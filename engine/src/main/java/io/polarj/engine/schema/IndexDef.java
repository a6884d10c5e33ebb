package io.polarj.engine.schema;

import java.util.List;

/**
 * An index definition. The primary index is clustered and comes first in its table. A table without
 * a primary key gets a hidden one over an internal row id, with empty {@code columns}. {@code id}
 * is unique in the engine, and 0 until the index is created.
 */
public record IndexDef(
    long id,
    String name,
    boolean primary,
    boolean unique,
    List<IndexColumn> columns,
    IndexOptions options) {
  public IndexDef {
    columns = List.copyOf(columns);
  }

  public IndexDef(
      long id, String name, boolean primary, boolean unique, List<IndexColumn> columns) {
    this(id, name, primary, unique, columns, IndexOptions.DEFAULT);
  }

  public IndexDef withOptions(IndexOptions value) {
    return new IndexDef(id, name, primary, unique, columns, value);
  }

  public IndexKind kind() {
    return options.kind();
  }
}
