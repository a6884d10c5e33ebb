package io.polarj.sql.session.monitor;

/** A plan that can describe itself without the statement's literals. */
public interface Explainable {
  /** The text of EXPLAIN FORMAT=TREE; empty for a statement that reads no rows. */
  String explain();
}
