package io.polarj.sql.audit;

import io.polarj.sql.audit.Footprint.SecretColumns;
import io.polarj.sql.audit.Redaction.Mask;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.program.Routine;
import io.polarj.sql.metadata.program.RoutineKind;
import io.polarj.sql.parse.ast.AccountCommand;
import io.polarj.sql.parse.ast.NamedCommand;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.ProgramCommand;
import io.polarj.sql.parse.ast.ProgramDdl;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A statement as far as the server has understood it, and its form in the audit log. Its action and
 * objects come from the syntax tree and the plans, never from the text, and are never cut. Not
 * thread-safe.
 */
@NullMarked
public final class AuditedStatement {
  private static final Object[] NO_PARAMETERS = {};
  private static final int MAX_PARAMETER_LENGTH = 1024;
  private static final String USER_TABLE = Footprint.object("table", "mysql", "user");

  /** Enough for a binary key. A longer value could be a statement with a password. */
  private static final int MAX_BINARY_BYTES = 16;

  private final String sql;
  private final LexerOptions lexer;
  private final @Nullable String database;

  /** The objects besides those of {@link #firstPlan}, which most statements do not have. */
  private final Set<String> resolved = new LinkedHashSet<>();

  private @Nullable Footprint firstPlan;
  private AuditClass type = AuditClass.QUERY;
  private @Nullable Object[] parameters = NO_PARAMETERS;
  private boolean malformed;

  /** Null if the statement was not parsed, or has gone through the plan cache. */
  private @Nullable Statement tree;

  /** A query or DML statement, possibly within this one, that has no plan yet. */
  private @Nullable Statement binding;

  private @Nullable String action;
  private @Nullable Routine procedure;
  private @Nullable List<String> builtInArguments;
  private SecretColumns secretColumns = SecretColumns.NONE;
  private boolean secret;

  /** A statement of the class QUERY that has no syntax tree. */
  public AuditedStatement(String sql, LexerOptions lexer, @Nullable String database) {
    this.sql = sql;
    this.lexer = lexer;
    this.database = database;
  }

  public static AuditedStatement parsed(
      Statement tree, Outline outline, @Nullable Object[] parameters, @Nullable String database) {
    AuditedStatement statement =
        new AuditedStatement(outline.text(), outline.lexerOptions(), database);
    statement.type = AuditClass.of(tree);
    statement.parameters = parameters;
    statement.tree = tree;
    statement.binds(tree);
    return statement;
  }

  public static AuditedStatement unparsed(String sql, @Nullable String database) {
    List<String> keywords = Redaction.leadingKeywords(sql);
    AuditedStatement statement =
        new AuditedStatement(String.join(" ", keywords), LexerOptions.DEFAULT, database);
    statement.type = AuditClass.ofKeywords(keywords);
    statement.malformed = true;
    return statement;
  }

  public AuditClass type() {
    return type;
  }

  public void type(AuditClass other) {
    type = other;
  }

  public @Nullable Statement tree() {
    return tree;
  }

  public @Nullable String database() {
    return database;
  }

  /** Whether its text is known to be valid SQL. */
  public boolean understood() {
    return action != null;
  }

  public void binds(Statement statement) {
    binding = statement;
    if (action == null) {
      action = Actions.of(statement);
    }
  }

  public void uses(Footprint footprint) {
    binding = null;
    if (action == null) {
      action = footprint.action();
    }
    if (firstPlan == null && resolved.isEmpty()) {
      firstPlan = footprint;
    } else {
      resolved.addAll(footprint.objects());
    }
    if (footprint.secretColumns().compareTo(secretColumns) > 0) {
      secretColumns = footprint.secretColumns();
    }
  }

  public void calls(Routine routine) {
    if (routine.kind() == RoutineKind.PROCEDURE) {
      procedure = routine;
    } else {
      resolved.add(Footprint.object("function", routine.schema(), routine.name()));
    }
  }

  /** The arguments of a built-in procedure name objects, if it accepts them. */
  public void callsBuiltIn(List<String> arguments) {
    builtInArguments = arguments;
  }

  /** Any of its values may be a password. */
  public void hideValues() {
    secret = true;
  }

  /** Adds the action, the objects and, if {@code withText}, the text and the parameters. */
  public void describe(
      JsonLine line, AccountName self, @Nullable SqlException error, boolean withText) {
    if (builtInArguments != null && error == null) {
      builtInArguments.forEach(argument -> resolved.add(Footprint.object("name", argument)));
    }
    Collection<String> objects = describeObjects(line, self);
    if (!withText) {
      line.flag("truncated", true);
    } else if (malformed || isMistypedPassword(error)) {
      line.put("statement", String.join(" ", Redaction.leadingKeywords(sql)));
      line.flag("redacted", true);
    } else {
      describeText(line, objects, error != null);
    }
  }

  private Collection<String> describeObjects(JsonLine line, AccountName self) {
    if ((tree == null || tree instanceof Statement.Query)
        && binding == null
        && resolved.isEmpty()
        && firstPlan != null
        && firstPlan.action().equals(action)) {
      line.put(firstPlan.formatted());
      return firstPlan.objects();
    }
    Set<String> objects = new LinkedHashSet<>();
    NamedObjects named = new NamedObjects(objects, database, self);
    if (tree != null) {
      named.add(tree);
    }
    if (binding != null) {
      named.addUnresolved(binding);
    }
    if (firstPlan != null) {
      objects.addAll(firstPlan.objects());
    }
    objects.addAll(resolved);
    Footprint.describe(line, action == null ? "UNKNOWN" : action, objects);
    return objects;
  }

  /** {@code SET PASWORD = ...} is a valid assignment to an unknown variable. */
  private boolean isMistypedPassword(@Nullable SqlException error) {
    return error != null
        && error.error() == SqlError.UNKNOWN_SYSTEM_VARIABLE
        && tree instanceof SessionCommand.SetVariables;
  }

  /** Null if the statement needs a mask only where its text or its columns suggest a secret. */
  private @Nullable Mask requiredMask(Collection<String> objects, boolean failed) {
    boolean inserts = "INSERT".equals(action) || "REPLACE".equals(action);
    if (secret || (inserts && objects.contains(USER_TABLE)) || passesSecrets(failed)) {
      return Mask.ALL;
    }
    if (tree instanceof ProgramDdl
        || (tree instanceof ProgramCommand.Call && builtInArguments == null)) {
      return Mask.STRINGS;
    }
    return null;
  }

  private Mask maskForSecrets(boolean failed) {
    if (tree instanceof AccountCommand
        && (secretColumns(failed) != SecretColumns.NONE
            || Secrets.mayOccurIn(sql, lexer, database))) {
      return failed ? Mask.STRINGS : Mask.PASSWORDS;
    }
    return Mask.SECRETS;
  }

  /** If it has failed without a plan, any of its columns may stand for a secret one. */
  private SecretColumns secretColumns(boolean failed) {
    boolean unplanned =
        binding instanceof Statement.Query
            || binding instanceof Statement.Dml
            || binding instanceof Statement.Explain;
    return failed && unplanned ? SecretColumns.UNNAMED : secretColumns;
  }

  /** Whether even its numbers may be secrets of the code that receives them. */
  private boolean passesSecrets(boolean failed) {
    return switch (tree) {
      case ProgramCommand.Call _ ->
          failed
              || (builtInArguments == null
                  && (procedure == null || Secrets.mayBePassedTo(procedure)));
      case NamedCommand.Prepare prepare ->
          failed
              || prepare.source().contains("'")
              || prepare.source().contains("\"")
              || Secrets.mayOccurIn(prepare.source(), database);
      case null, default -> false;
    };
  }

  private void describeText(JsonLine line, Collection<String> objects, boolean failed) {
    Mask mask = requiredMask(objects, failed);
    JsonLine.Members plain =
        mask == null && secretColumns(failed) == SecretColumns.NONE
            ? PlainTexts.quoted(sql, lexer, database)
            : null;
    if (plain != null) {
      describeParameters(line.put(plain), null);
    } else {
      Redaction redaction =
          new Redaction(
              sql,
              lexer,
              mask == null ? maskForSecrets(failed) : mask,
              secretColumns(failed),
              failed);
      describeParameters(line.put("statement", redaction.text()), redaction);
    }
  }

  private void describeParameters(JsonLine line, @Nullable Redaction redaction) {
    boolean redacted = redaction != null && redaction.redacted();
    boolean truncated = redaction != null && redaction.truncated();
    List<@Nullable String> texts = new ArrayList<>(parameters.length);
    for (int i = 0, length = 0; i < parameters.length && length <= Redaction.MAX_LENGTH; i++) {
      Object value = parameters[i];
      boolean hidden =
          (redaction != null && redaction.hidesParameter(i, value))
              || (value instanceof String string && Secrets.mentionedIn(string));
      String text = hidden ? "?" : text(value);
      redacted |= hidden;
      texts.add(text);
      length += String.valueOf(text).length() + 1;
    }
    line.flag("redacted", redacted);
    line.flag("truncated", truncated || texts.size() < parameters.length);
    if (!texts.isEmpty()) {
      line.put("parameters", texts);
    }
  }

  private static @Nullable String text(@Nullable Object parameter) {
    return switch (parameter) {
      case null -> null;
      case byte[] bytes when bytes.length > MAX_BINARY_BYTES -> "(" + bytes.length + " bytes)";
      case byte[] bytes -> "0x" + HexFormat.of().formatHex(bytes);
      case String _, Number _ -> shortened(parameter.toString(), MAX_PARAMETER_LENGTH);
      default -> {
        String text = shortened(parameter.toString(), MAX_PARAMETER_LENGTH);
        yield Secrets.mentionedIn(text) ? "?" : text;
      }
    };
  }

  public static String shortened(String text, int maxLength) {
    return text.length() > maxLength ? text.substring(0, maxLength) + "..." : text;
  }
}
