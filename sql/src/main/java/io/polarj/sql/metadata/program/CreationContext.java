package io.polarj.sql.metadata.program;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.variable.SqlModes;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;

/** The definer and the session settings that a stored program keeps from its creation. */
public record CreationContext(
    AccountName definer,
    SqlModes modes,
    CharacterSet clientCharset,
    String connectionCollation,
    String databaseCollation,
    long createdMillis) {
  public LocalDateTime created(ZoneId zone) {
    return LocalDateTime.ofInstant(Instant.ofEpochMilli(createdMillis), zone);
  }
}
