package io.polarj.server.role;

/** A running role. Closing stops it in order; what it acknowledged is durable already. */
public interface Role extends AutoCloseable {
  /** Precedes the reason in the description of a role that cannot serve. */
  String FAILED = "  FAILED: ";

  /** One line for the user: what it is and where it can be reached. */
  String describe();

  /** Whether it has started, but cannot serve. Its description then gives the reason. */
  default boolean failed() {
    return describe().contains(FAILED);
  }

  @Override
  void close();
}
