package io.polarj.sql.metadata.account;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;

/** The limits that an account can have, in the order of SHOW CREATE USER. Stored by name. */
public enum ResourceLimit {
  MAX_QUERIES_PER_HOUR("max_questions"),
  MAX_UPDATES_PER_HOUR("max_updates"),
  MAX_CONNECTIONS_PER_HOUR("max_connections_per_hour"),
  MAX_USER_CONNECTIONS("max_user_connections");

  private final String resource;

  ResourceLimit(String resource) {
    this.resource = resource;
  }

  public SqlException exceededBy(AccountName account, long limit) {
    return SqlError.USER_LIMIT_REACHED.with(account.user(), resource, limit);
  }
}
