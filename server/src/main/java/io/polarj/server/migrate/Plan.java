package io.polarj.server.migrate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.polarj.server.config.StartException;
import java.util.List;

/**
 * What a migration moves, and what it has changed in PolarJ. The primary stores it as JSON.
 *
 * @param accounts the accounts that the migration has created, as SQL; null if it copies none
 * @param replaced the statements that recreate the empty databases which it has replaced
 */
record Plan(Source source, List<String> databases, List<String> accounts, List<String> replaced) {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  static Plan decode(String text) {
    try {
      return JSON.readValue(text, Plan.class);
    } catch (JsonProcessingException e) {
      throw new StartException(
          "the stored state of the migration is unreadable; run RESET REPLICA ALL", e);
    }
  }

  Plan withAccounts(List<String> value) {
    return new Plan(source, databases, value, replaced);
  }

  /**
   * The statement that stores the plan. The databases are read-only while copying and following.
   */
  String store(MigrationState.Phase phase) {
    try {
      return "MIGRATION SET "
          + Client.quote(phase.toString())
          + ", "
          + Client.quote(JSON.writeValueAsString(this));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot encode the plan", e);
    }
  }
}
