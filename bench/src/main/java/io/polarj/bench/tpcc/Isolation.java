package io.polarj.bench.tpcc;

/** The isolation level of the terminals' transactions. */
enum Isolation {
  READ_UNCOMMITTED,
  READ_COMMITTED,
  REPEATABLE_READ,
  SERIALIZABLE;

  String sql() {
    return name().replace('_', ' ');
  }

  /** The level to use on a replica, which takes no row locks and reads a snapshot instead. */
  Isolation onReplica() {
    return this == SERIALIZABLE ? REPEATABLE_READ : this;
  }
}
