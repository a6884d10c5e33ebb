package io.polarj.sql.session;

/** Names one entry of a {@code SessionState}. The name is empty for a kind with a single entry. */
public record StateKey(Kind kind, String name) {
  /** The ordinals are part of the proxy link's protocol. */
  public enum Kind {
    /** What the client negotiated. */
    PROTOCOL,
    VARIABLES,
    /** The account, its roles, the current database and the effect of SET TRANSACTION. */
    CONTEXT,
    /** Statement counters, warnings and log positions. */
    DIAGNOSTICS,
    USER_VARIABLE,
    USER_LOCKS,
    TEMPORARY_TABLES,
    /** A statement of the binary protocol, by ID. The value starts with the statement's text. */
    STATEMENT,
    /** The long data and the cursor of a statement. Restored after the statement. */
    STATEMENT_DATA,
    /** A statement created with PREPARE. */
    NAMED_STATEMENT;

    public StateKey key() {
      return new StateKey(this, "");
    }

    public StateKey key(String name) {
      return new StateKey(this, name);
    }
  }
}
