package io.polarj.server.migrate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.polarj.server.config.StartException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;

/**
 * What a migration moves, and what it has changed in PolarJ. The primary stores it as JSON.
 *
 * @param accounts the accounts that the migration has created, as SQL; null if it copies none
 * @param replaced the statements that recreate the empty databases which it has replaced
 * @param copied the encoded {@link CopyProgress}; null unless a copy of rows can be resumed
 */
record Plan(
    Source source,
    List<String> databases,
    List<String> accounts,
    List<String> replaced,
    Map<String, List<List<BigInteger>>> copied) {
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
    return new Plan(source, databases, value, replaced, copied);
  }

  Plan withSource(Source value) {
    return new Plan(value, databases, accounts, replaced, copied);
  }

  Plan withCopied(Map<String, List<List<BigInteger>>> value) {
    return new Plan(source, databases, accounts, replaced, value);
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
