package io.polarj.engine.api;

import java.util.List;

/**
 * The XA transaction branches of an engine. A prepared branch belongs to no session. It keeps its
 * changes and locks across a crash or failover until it is committed or rolled back. Thread-safe.
 */
public interface XaBranches {
  /** Reserves the id for a new branch. Returns false if it is in use. */
  boolean reserve(Xid xid);

  /** Frees the id of a branch that ended without being prepared. */
  void release(Xid xid);

  /**
   * Prepares a reserved branch durably. The caller gives up the transaction and the reservation,
   * even if this throws.
   */
  void prepare(Xid xid, Transaction transaction);

  /** Commits a prepared branch durably. Returns false if there is none with this id. */
  boolean commit(Xid xid);

  /** Throws, with an unknown outcome, if the client is killed while storage is out of space. */
  default boolean commit(Xid xid, Client client) {
    return commit(xid);
  }

  /** Rolls back a prepared branch durably. Returns false if there is none with this id. */
  boolean rollback(Xid xid);

  /** Throws, with an unknown outcome, if the client is killed while storage is out of space. */
  default boolean rollback(Xid xid, Client client) {
    return rollback(xid);
  }

  List<Xid> prepared();

  /** See {@link Transaction#lockBytes}. Zero unless the branch is prepared. */
  @Internal
  default long lockBytes(Xid xid) {
    return 0;
  }
}
