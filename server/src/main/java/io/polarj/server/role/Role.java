package io.polarj.server.role;

/**
 * A running role. Closing shuts it down cleanly. Acknowledged writes are durable even without that.
 */
public interface Role extends AutoCloseable {
  /** Precedes the reason in the description of a role that cannot serve. */
  String FAILED = "  FAILED: ";

  /** Describes the role and its address in one line for the user. */
  String describe();

  /** Whether it has started, but cannot serve. Its description then gives the reason. */
  default boolean failed() {
    return describe().contains(FAILED);
  }

  @Override
  void close();
}
