package io.polarj.engine.schema;

/**
 * The properties of an index other than its columns and uniqueness.
 *
 * @param visible whether the planner may use the index; an invisible index is still maintained
 * @param usingBtree whether the definition included USING BTREE
 * @param implicit whether the index was created for a foreign key; another suitable index replaces
 *     it
 * @param words how a FULLTEXT index finds its words
 * @param extendedKeys whether the keys can hold partial dates and values of any length. The engine
 *     sets this when it creates the index; see {@link KeyVersions#created}.
 * @param grid how a SPATIAL index finds its cells
 * @param vector how a VECTOR index finds its cells
 */
public record IndexOptions(
    String comment,
    boolean visible,
    boolean usingBtree,
    boolean implicit,
    IndexKind kind,
    WordRules words,
    boolean extendedKeys,
    CellGrid grid,
    VectorOptions vector) {
  public static final IndexOptions DEFAULT = new IndexOptions("", true, false, false);
  public static final IndexOptions IMPLICIT = new IndexOptions("", true, false, true);

  public IndexOptions(
      String comment,
      boolean visible,
      boolean usingBtree,
      boolean implicit,
      IndexKind kind,
      WordRules words,
      boolean extendedKeys,
      CellGrid grid) {
    this(
        comment,
        visible,
        usingBtree,
        implicit,
        kind,
        words,
        extendedKeys,
        grid,
        VectorOptions.DEFAULT);
  }

  public IndexOptions(
      String comment,
      boolean visible,
      boolean usingBtree,
      boolean implicit,
      IndexKind kind,
      WordRules words,
      boolean extendedKeys) {
    this(comment, visible, usingBtree, implicit, kind, words, extendedKeys, CellGrid.NONE);
  }

  public IndexOptions(
      String comment, boolean visible, boolean usingBtree, boolean implicit, IndexKind kind) {
    this(comment, visible, usingBtree, implicit, kind, WordRules.DEFAULT, false);
  }

  public IndexOptions(String comment, boolean visible, boolean usingBtree, boolean implicit) {
    this(comment, visible, usingBtree, implicit, IndexKind.BTREE);
  }

  public IndexOptions withKind(IndexKind value) {
    return new IndexOptions(
        comment, visible, usingBtree, implicit, value, words, extendedKeys, grid, vector);
  }

  public IndexOptions withComment(String text) {
    return new IndexOptions(
        text, visible, usingBtree, implicit, kind, words, extendedKeys, grid, vector);
  }

  public IndexOptions withVisible(boolean value) {
    return new IndexOptions(
        comment, value, usingBtree, implicit, kind, words, extendedKeys, grid, vector);
  }

  public IndexOptions withUsingBtree() {
    return new IndexOptions(
        comment, visible, true, implicit, kind, words, extendedKeys, grid, vector);
  }

  public IndexOptions explicit() {
    return new IndexOptions(
        comment, visible, usingBtree, false, kind, words, extendedKeys, grid, vector);
  }

  public IndexOptions withWords(WordRules value) {
    return new IndexOptions(
        comment, visible, usingBtree, implicit, kind, value, extendedKeys, grid, vector);
  }

  public IndexOptions withExtendedKeys(boolean value) {
    return new IndexOptions(
        comment, visible, usingBtree, implicit, kind, words, value, grid, vector);
  }

  public IndexOptions withGrid(CellGrid value) {
    return new IndexOptions(
        comment, visible, usingBtree, implicit, kind, words, extendedKeys, value, vector);
  }

  public IndexOptions withVector(VectorOptions value) {
    return new IndexOptions(
        comment, visible, usingBtree, implicit, kind, words, extendedKeys, grid, value);
  }
}
