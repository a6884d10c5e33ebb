package io.polarj.engine.schema;

/**
 * The declared properties of an index that do not affect its contents.
 *
 * @param visible whether the planner may use the index; an invisible index is still maintained
 * @param usingBtree whether the definition included USING BTREE
 */
public record IndexOptions(String comment, boolean visible, boolean usingBtree) {
  public static final IndexOptions DEFAULT = new IndexOptions("", true, false);

  public IndexOptions withComment(String text) {
    return new IndexOptions(text, visible, usingBtree);
  }

  public IndexOptions withVisible(boolean value) {
    return new IndexOptions(comment, value, usingBtree);
  }

  public IndexOptions withUsingBtree() {
    return new IndexOptions(comment, visible, true);
  }
}
