package io.polarj.engine.lock;

/** The modes of a metadata lock, with MySQL's names and compatibility. */
public enum MetadataMode {
  /** A transaction reads the table. */
  SHARED_READ,
  /** A transaction writes the table. On a schema: DDL changes one of its tables. */
  SHARED_WRITE,
  /** LOCK TABLES ... READ: excludes writers. */
  SHARED_READ_ONLY,
  /** DDL validates a change: excludes other DDL. */
  SHARED_UPGRADABLE,
  /** DDL copies the table or builds an index: excludes writers and other DDL. */
  SHARED_NO_WRITE,
  /** DDL commits a change, or LOCK TABLES ... WRITE. */
  EXCLUSIVE;

  /** Whether two sessions cannot hold these modes at the same time. Symmetric. */
  boolean conflictsWith(MetadataMode other) {
    return other == EXCLUSIVE
        || switch (this) {
          case SHARED_READ -> false;
          case SHARED_WRITE -> other == SHARED_READ_ONLY || other == SHARED_NO_WRITE;
          case SHARED_READ_ONLY -> other == SHARED_WRITE;
          case SHARED_UPGRADABLE -> other.isDdl();
          case SHARED_NO_WRITE -> other.isDdl() || other == SHARED_WRITE;
          case EXCLUSIVE -> true;
        };
  }

  /** Whether a request in this mode lets a pending request go first, so that DDL cannot starve. */
  boolean yieldsTo(MetadataMode pending) {
    return compareTo(pending) < 0 && conflictsWith(pending);
  }

  /** Whether the holder of this mode already has everything that the other mode grants. */
  boolean covers(MetadataMode other) {
    return this == other
        || this == EXCLUSIVE
        || other == SHARED_READ
        || (this == SHARED_NO_WRITE && other != SHARED_WRITE && other != EXCLUSIVE);
  }

  boolean isDml() {
    return this == SHARED_READ || this == SHARED_WRITE;
  }

  boolean isDdl() {
    return compareTo(SHARED_UPGRADABLE) >= 0;
  }
}
