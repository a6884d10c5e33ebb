package io.polarj.sql.metadata.variable;

/** What follows a COMMIT or ROLLBACK that has no CHAIN or RELEASE clause. */
public enum CompletionType {
  NO_CHAIN,
  CHAIN,
  RELEASE
}
