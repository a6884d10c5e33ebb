package io.polarj.sql.variable;

/** What follows a COMMIT or ROLLBACK that has no CHAIN or RELEASE clause. */
public enum CompletionType {
  NO_CHAIN,
  CHAIN,
  RELEASE
}
