package io.polarj.engine.schema;

/**
 * The declared properties of an index that do not affect its contents.
 *
 * @param visible whether the planner may use the index; an invisible index is still maintained
 * @param usingBtree whether the definition included USING BTREE
 * @param implicit whether the index was created for a foreign key; another suitable index replaces
 *     it
 */
public record IndexOptions(String comment, boolean visible, boolean usingBtree, boolean implicit) {
  public static final IndexOptions DEFAULT = new IndexOptions("", true, false, false);
  public static final IndexOptions IMPLICIT = new IndexOptions("", true, false, true);

  public IndexOptions withComment(String text) {
    return new IndexOptions(text, visible, usingBtree, implicit);
  }

  public IndexOptions withVisible(boolean value) {
    return new IndexOptions(comment, value, usingBtree, implicit);
  }

  public IndexOptions withUsingBtree() {
    return new IndexOptions(comment, visible, true, implicit);
  }
}
