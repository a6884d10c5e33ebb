package io.polarj.sql.value.fulltext;

import io.polarj.engine.api.Transaction;

/** The running statement, as a full-text search uses it. */
public interface SearchContext {
  /** Returns the same search for equal requests, so that their relevances agree. */
  FullTextSearch search(SearchRequest request);

  Transaction transaction();

  /** Accounts for memory that is retained until the statement ends. */
  void keep(long bytes);

  /** Called once per unit of work. Throws if the statement has been killed. */
  void tick();
}
