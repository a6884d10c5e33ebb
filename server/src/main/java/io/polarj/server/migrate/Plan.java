package io.polarj.server.migrate;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;

/**
 * What a migration moves, and what it has changed in PolarJ. The primary stores it as JSON.
 *
 * @param accounts the accounts that the migration has created, as SQL; null if it copies none
 * @param replaced the statements that recreate the empty databases which it has replaced
 * @param copied the encoded {@link CopyProgress}; null unless a copy of rows can be resumed
 * @param audit stored as a second JSON document, which release 0.3 does not read
 */
record Plan(
    Source source,
    List<String> databases,
    List<String> accounts,
    List<String> replaced,
    Map<String, List<List<BigInteger>>> copied,
    Audit audit) {
  /**
   * The state of verification.
   *
   * @param differences the number that the last {@code verify} found
   * @param counters see {@link Counters#reached}
   */
  record Audit(int differences, Map<String, BigInteger> counters) {
    static final Audit NONE = new Audit(0, Map.of());
  }

  private static final JsonMapper JSON = JsonMapper.builder().build();

  static Plan decode(String text) {
    try (JsonParser parser = JSON.createParser(text)) {
      Plan plan = JSON.readValue(parser, Plan.class);
      return plan.withAudit(
          parser.nextToken() == null ? Audit.NONE : JSON.readValue(parser, Audit.class));
    } catch (IOException e) {
      throw new StartException(
          "the stored state of the migration is unreadable; run RESET REPLICA ALL", e);
    }
  }

  Plan withAccounts(List<String> value) {
    return new Plan(source, databases, value, replaced, copied, audit);
  }

  Plan withSource(Source value) {
    return new Plan(value, databases, accounts, replaced, copied, audit);
  }

  Plan withCopied(Map<String, List<List<BigInteger>>> value) {
    return new Plan(source, databases, accounts, replaced, value, audit);
  }

  Plan withAudit(Audit value) {
    return new Plan(source, databases, accounts, replaced, copied, value);
  }

  /**
   * The statement that stores the plan. The databases are read-only while copying and following.
   */
  String store(MigrationState.Phase phase) {
    try {
      return "MIGRATION SET "
          + Client.quote(phase.toString())
          + ", "
          + Client.quote(
              JSON.<ObjectNode>valueToTree(this).without("audit")
                  + " "
                  + JSON.writeValueAsString(audit));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot encode the plan", e);
    }
  }
}
