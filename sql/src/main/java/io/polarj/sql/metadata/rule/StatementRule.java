package io.polarj.sql.metadata.rule;

import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectKey;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.ObjectType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What an administrator has decided for the statements with one digest. It is stored in the catalog
 * from format level 0.7.
 *
 * @param schema the current database of the statements, or null for any
 * @param digest the hash of the statements' digest
 * @param text the digest's text, or null if it was unknown
 * @param hints optimizer hints without the comment's delimiters; may be empty
 * @param maxRunning the concurrent executions on each node, or 0 without a limit
 * @param byOperator false if the administrator of a team's instance made the last change
 */
@NullMarked
public record StatementRule(
    @Nullable String schema,
    String digest,
    @Nullable String text,
    String hints,
    int maxRunning,
    int maxQueued,
    boolean refused,
    boolean byOperator) {
  private static final ObjectType<StatementRule> TYPE =
      new ObjectType<>(ObjectKey.Kind.RULE, StatementRule.class);
  private static final int SHORT_DIGEST_LENGTH = 12;
  private static final int DEFAULT_MAX_QUEUED = 100;
  private static final int MAX_LIMIT = 100_000;

  /** Drivers read system variables to connect, and the others manage rules. */
  private static final Pattern EXEMPT =
      Pattern.compile("(?is)^SELECT @@(?!.* FROM )|\\b(dbms_rule|polarj_statement_rules)\\b");

  /** A rule without any effect. */
  public static StatementRule empty(@Nullable String schema, String digest) {
    return new StatementRule(schema, digest, null, "", 0, 0, false, false);
  }

  public static List<StatementRule> allIn(CatalogObjects objects) {
    return TYPE.list(objects, "");
  }

  /** Whether no rule may apply to the statements with this digest text. */
  public static boolean exempts(String digestText) {
    return EXEMPT.matcher(digestText).find();
  }

  /** The stored rule with the same schema and digest, or else this one. */
  public StatementRule orStoredIn(CatalogObjects objects) {
    return Objects.requireNonNullElse(TYPE.find(objects, "", key()), this);
  }

  /** Stores the rule, or removes it if it has no effect. */
  public CatalogObjects storeIn(CatalogObjects objects) {
    return hasEffect() ? TYPE.put(objects, "", key(), this) : TYPE.remove(objects, "", key());
  }

  public boolean hasEffect() {
    return refused || maxRunning > 0 || !hints.isEmpty();
  }

  /** The object's name in the catalog. */
  public String key() {
    return schema == null ? digest : digest + " " + schema;
  }

  /** Names the rule in messages. */
  public String title() {
    return shortDigest() + (schema == null ? " of all databases" : " of " + schema);
  }

  public String shortDigest() {
    return digest.substring(0, SHORT_DIGEST_LENGTH);
  }

  /** Continues a sentence about the rule. */
  public String effects() {
    List<String> parts = new ArrayList<>();
    if (refused) {
      parts.add("refuses the statement");
    }
    if (maxRunning > 0) {
      parts.add("lets %d run and %d wait on each node".formatted(maxRunning, maxQueued));
    }
    if (!hints.isEmpty()) {
      parts.add("adds the hints " + hints);
    }
    return parts.isEmpty() ? "has no effect" : String.join(", and ", parts);
  }

  public StatementRule withHints(String newHints) {
    return new StatementRule(
        schema, digest, text, newHints, maxRunning, maxQueued, refused, byOperator);
  }

  /** Null lifts the limit, or selects the default length of the queue. */
  public StatementRule withLimit(@Nullable Long running, @Nullable Long queued) {
    if (running == null) {
      return new StatementRule(schema, digest, text, hints, 0, 0, refused, byOperator);
    }
    long length = queued == null ? DEFAULT_MAX_QUEUED : queued;
    if (running < 1 || running > MAX_LIMIT || length < 0 || length > MAX_LIMIT) {
      throw SqlError.RULE_INVALID.with(
          "1 to %d statements may run, and 0 to %d may wait".formatted(MAX_LIMIT, MAX_LIMIT));
    }
    return new StatementRule(
        schema, digest, text, hints, running.intValue(), (int) length, refused, byOperator);
  }

  public StatementRule withRefusal(boolean refuses) {
    return new StatementRule(
        schema, digest, text, hints, maxRunning, maxQueued, refuses, byOperator);
  }

  /** Records who changes the rule. A null text keeps the known one. */
  public StatementRule changedBy(boolean operator, @Nullable String digestText) {
    String known = digestText == null || exempts(digestText) ? text : digestText;
    return new StatementRule(
        schema, digest, known, hints, maxRunning, maxQueued, refused, operator);
  }
}
