package io.polarj.engine.schema;

/**
 * The declared properties of an index other than its columns and uniqueness.
 *
 * @param visible whether the planner may use the index; an invisible index is still maintained
 * @param usingBtree whether the definition included USING BTREE
 * @param implicit whether the index was created for a foreign key; another suitable index replaces
 *     it
 */
public record IndexOptions(
    String comment, boolean visible, boolean usingBtree, boolean implicit, IndexKind kind) {
  public static final IndexOptions DEFAULT = new IndexOptions("", true, false, false);
  public static final IndexOptions IMPLICIT = new IndexOptions("", true, false, true);

  public IndexOptions(String comment, boolean visible, boolean usingBtree, boolean implicit) {
    this(comment, visible, usingBtree, implicit, IndexKind.BTREE);
  }

  public IndexOptions withKind(IndexKind value) {
    return new IndexOptions(comment, visible, usingBtree, implicit, value);
  }

  public IndexOptions withComment(String text) {
    return new IndexOptions(text, visible, usingBtree, implicit, kind);
  }

  public IndexOptions withVisible(boolean value) {
    return new IndexOptions(comment, value, usingBtree, implicit, kind);
  }

  public IndexOptions withUsingBtree() {
    return new IndexOptions(comment, visible, true, implicit, kind);
  }

  public IndexOptions explicit() {
    return new IndexOptions(comment, visible, usingBtree, false, kind);
  }
}
