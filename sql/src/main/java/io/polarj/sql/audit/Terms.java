package io.polarj.sql.audit;

import io.polarj.sql.lex.Keywords;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.TokenKind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values that belong to a secret's name, so that all others can stay in the log.
 *
 * <p>Commas, logical operators and clause keywords divide a statement into terms, and parentheses
 * nest them. A term that mentions a secret is secret with everything within it, and so are the
 * other arguments of the same function. In {@code id = 7 AND password = SHA2('x', 256)}, only 7 is
 * not. An INSERT's column list marks the same positions of its rows. The arguments of a stored
 * function are secret too.
 *
 * <p>That suffices only if each secret meets its value directly. Otherwise the statement is {@link
 * #indirect}, and any of its strings may be the value. Single use.
 */
@NullMarked
final class Terms {
  private static final Set<String> SEPARATORS =
      Set.of(
          "AND", "&&", "OR", "XOR", "SELECT", "FROM", "JOIN", "ON", "WHERE", "GROUP", "HAVING",
          "ORDER", "LIMIT", "UNION", "UPDATE", "SET", ";");
  private static final Set<String> QUERIES = Set.of("SELECT", "TABLE", "VALUES");
  private static final Set<String> SET_OPERATORS = Set.of("UNION", "EXCEPT", "INTERSECT");
  private static final Set<String> EXPLAINS = Set.of("EXPLAIN", "DESCRIBE", "DESC");
  private static final int MAX_KEYWORD_LENGTH = 9;

  /** Its answers are valid after {@link #finish}. */
  static final class Term {
    private final Group group;
    private final int position;

    /** The secret names in it, and the groups that contain one. */
    private int mentions;

    private boolean assignsVariable;
    private boolean hasOtherName;
    private boolean inBetween;
    private boolean inRow;
    private boolean secret;

    private Term(Group group, int position) {
      this.group = group;
      this.position = position;
    }

    boolean secret() {
      return secret;
    }

    /** A string in a user variable may become a password in any later statement. */
    boolean assignsVariable() {
      return assignsVariable;
    }

    /** Whether it belongs to a row of an INSERT. */
    boolean inRow() {
      return inRow;
    }
  }

  /** The statement, a pair of parentheses, or CASE up to its END. */
  private static final class Group {
    final @Nullable Term parent;
    final BitSet secretPositions = new BitSet();
    boolean isCase;
    boolean isRow;
    boolean isStoredCall;
    boolean hasCommas;
    boolean hasClauses;
    boolean mentions;

    Group(@Nullable Term parent) {
      this.parent = parent;
    }

    /** Whether a secret in one term makes the others secret, as in {@code STRCMP(password, ?)}. */
    boolean isArgumentList() {
      return hasCommas && !hasClauses && !isRow;
    }
  }

  private final String sql;
  private final StoredCalls calls;
  private final List<Term> terms = new ArrayList<>();
  private final Group statement = new Group(null);
  private Term current;
  private String firstWord = "";
  private @Nullable Group columns;
  private boolean inRows;
  private boolean inSource;
  private boolean inSecretSource;
  private String previousWord = "";
  private boolean afterName;
  private boolean afterOtherName;
  private boolean afterVariable;
  private boolean nestsQueries;
  private boolean selectsAllColumns;
  private boolean indirect;

  Terms(String sql) {
    this.sql = sql;
    calls = new StoredCalls(sql);
    current = begin(statement, 0);
  }

  /** Returns the term of the lexer's current token. */
  Term add(Lexer lexer) {
    String word = keyword(lexer);
    if (firstWord.isEmpty()
        || (EXPLAINS.contains(firstWord) && !calls.inExpressions() && isInsert(word))) {
      firstWord = word;
    }
    // An alias is the client's choice, so a qualifier does not count.
    if (!word.equals(".")) {
      endName(word.equals("("));
    }
    if (afterVariable && (word.equals(":=") || (word.equals("=") && firstWord.equals("SET")))) {
      current.assignsVariable = true;
    }
    afterVariable = lexer.kind() == TokenKind.USER_VARIABLE;
    afterName = Secrets.mentionedIn(sql, lexer.start(), lexer.end());
    afterOtherName = !afterName && calls.inExpressions() && isName(lexer, word);
    if (current.group == statement && isInsert(firstWord)) {
      followInsert(word);
    }
    followQueries(word);
    divide(word);
    current.group.isStoredCall |= calls.add(lexer);
    previousWord = word;
    return current;
  }

  /** For a token beyond the cut. Returns whether earlier values may belong to a secret there. */
  boolean skip(Lexer lexer) {
    return calls.add(lexer)
        || lexer.isWord("INTO")
        || lexer.operator().equals(":=")
        || Secrets.mentionedIn(sql, lexer.start(), lexer.end());
  }

  private void endName(boolean ofFunction) {
    if (afterName) {
      mention(current);
    }
    current.hasOtherName |= afterOtherName && !ofFunction;
  }

  private static boolean isName(Lexer lexer, String word) {
    return lexer.kind() == TokenKind.QUOTED_IDENTIFIER
        || (lexer.kind() == TokenKind.WORD && !Keywords.reserved(word));
  }

  private void followQueries(String word) {
    nestsQueries |=
        SET_OPERATORS.contains(word) || (current.group != statement && QUERIES.contains(word));
    selectsAllColumns |=
        word.equals("TABLE")
            || (previousWord.equals("*") && (word.equals(",") || word.equals("FROM")));
    boolean toFile = word.equals("OUTFILE") || word.equals("DUMPFILE");
    indirect |= previousWord.equals("INTO") && calls.inExpressions() && !toFile;
  }

  private String keyword(Lexer lexer) {
    return lexer.kind() == TokenKind.WORD && lexer.end() - lexer.start() <= MAX_KEYWORD_LENGTH
        ? sql.substring(lexer.start(), lexer.end()).toUpperCase(Locale.ROOT)
        : lexer.operator();
  }

  private static boolean isInsert(String word) {
    return word.equals("INSERT") || word.equals("REPLACE");
  }

  private void followInsert(String word) {
    if (!inSource && (word.equals("VALUES") || word.equals("VALUE"))) {
      inSource = true;
      inRows = true;
      current = begin(statement, 0);
    } else if (!inSource && (word.equals("SELECT") || word.equals("WITH"))) {
      inSource = true;
      inSecretSource = columns != null && columns.mentions;
    } else if (word.equals("SET") || (inRows && word.equals("ON"))) {
      inSource = true;
      inRows = false;
    }
  }

  private void divide(String word) {
    Group group = current.group;
    switch (word) {
      case "(", "CASE" -> open(word.equals("CASE"));
      case ")" -> close();
      case "END" -> {
        if (group.isCase) {
          close();
        }
      }
      case "BETWEEN" -> current.inBetween = true;
      case "," -> {
        group.hasCommas = true;
        current = begin(group, current.position + 1);
      }
      default -> {
        if (current.inBetween && word.equals("AND")) {
          current.inBetween = false;
        } else if (SEPARATORS.contains(word)) {
          group.hasClauses = true;
          current = begin(group, current.position);
        }
      }
    }
  }

  private void open(boolean isCase) {
    Group group = new Group(current);
    group.isCase = isCase;
    if (current.group == statement) {
      group.isRow = inRows;
      if (isInsert(firstWord) && !inSource) {
        // This may also be a query in parentheses, after the column list.
        current.secret |= columns != null && columns.mentions;
        columns = group;
      }
    }
    current = begin(group, 0);
  }

  private void close() {
    Term parent = current.group.parent;
    if (parent != null) {
      current = parent;
    }
  }

  private Term begin(Group group, int position) {
    Term term = new Term(group, position);
    term.secret =
        inSecretSource || (group.isRow && columns != null && columns.secretPositions.get(position));
    terms.add(term);
    return term;
  }

  private static void mention(Term first) {
    for (Term term = first; term != null; term = term.group.parent) {
      term.mentions++;
      term.group.secretPositions.set(term.position);
      if (term.group.mentions) {
        return;
      }
      term.group.mentions = true;
    }
  }

  /**
   * @param secretFollows whether the statement goes on, and mentions a secret that may belong to
   *     any unfinished term
   * @param secretColumns whether one of its tables has a secret column
   */
  void finish(boolean secretFollows, boolean secretColumns) {
    endName(false);
    for (Term open = current; secretFollows && open != null; open = open.group.parent) {
      open.secret = true;
    }
    for (Term term : terms) {
      Group group = term.group;
      Term parent = group.parent;
      if (parent != null) {
        term.assignsVariable |= parent.assignsVariable;
        term.inRow = group.isRow || parent.inRow;
        term.secret |= group.isStoredCall;
        term.secret |= passesDown(parent, group) || (group.mentions && group.isArgumentList());
      }
    }
    for (Term term : terms) {
      term.secret |= term.mentions > 0;
      indirect |= term.hasOtherName && (term.secret || term.assignsVariable);
    }
    boolean defines = firstWord.equals("CREATE") || firstWord.equals("ALTER");
    indirect |=
        secretFollows
            || (statement.mentions && (nestsQueries || defines))
            || (secretColumns && selectsAllColumns && nestsQueries);
  }

  /** Whether a value can reach a secret from another term, for example through an alias. */
  boolean indirect() {
    return indirect;
  }

  /** A term that is secret only because of one group leaves that group's terms to themselves. */
  private static boolean passesDown(Term parent, Group group) {
    return parent.secret || parent.mentions > (group.mentions ? 1 : 0);
  }
}
