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

  /** The values in the column order of information_schema.PROCESSLIST. */
  public Object[] toRow() {
    return new Object[] {id, user, host, schema, command, seconds, state, statement};
  }
}
