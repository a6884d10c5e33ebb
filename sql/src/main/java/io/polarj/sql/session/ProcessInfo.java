package io.polarj.sql.session;

/** A row of SHOW PROCESSLIST. */
public record ProcessInfo(
    long id,
    String user,
    String host,
    String schema,
    String command,
    long seconds,
    String state,
    String statement,
    long memoryBytes,
    long maxMemoryBytes) {

  /** The width of MySQL's information_schema.PROCESSLIST.INFO. */
  static final int SHORT_TEXT_LENGTH = 65_535;

  /** With the statement cut for a system table. */
  public ProcessInfo shortened() {
    if (statement == null || statement.length() <= SHORT_TEXT_LENGTH) {
      return this;
    }
    String text = statement.substring(0, SHORT_TEXT_LENGTH);
    return new ProcessInfo(
        id, user, host, schema, command, seconds, state, text, memoryBytes, maxMemoryBytes);
  }

  /** The values in the column order of information_schema.PROCESSLIST. */
  public Object[] toRow() {
    return new Object[] {id, user, host, schema, command, seconds, state, statement};
  }
}
