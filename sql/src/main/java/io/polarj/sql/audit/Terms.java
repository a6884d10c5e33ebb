package io.polarj.sql.audit;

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
 * not. An INSERT's column list marks the same positions of its rows. Single use.
 */
@NullMarked
final class Terms {
  private static final Set<String> SEPARATORS =
      Set.of(
          "AND", "&&", "OR", "XOR", "SELECT", "FROM", "JOIN", "ON", "WHERE", "GROUP", "HAVING",
          "ORDER", "LIMIT", "UNION", "SET", ";");
  private static final int MAX_KEYWORD_LENGTH = 7;

  /** Its answers are valid after {@link #finish}. */
  static final class Term {
    private final Group group;
    private final int position;

    /** The secret names in it, and the groups that contain one. */
    private int mentions;

    private boolean assignsVariable;
    private boolean inBetween;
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
  }

  /** The statement, a pair of parentheses, or CASE up to its END. */
  private static final class Group {
    final @Nullable Term parent;
    final BitSet secretPositions = new BitSet();
    boolean isCase;
    boolean isRow;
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
  private final boolean secretRows;
  private final List<Term> terms = new ArrayList<>();
  private final Group statement = new Group(null);
  private Term current;
  private String firstWord = "";
  private @Nullable Group columns;
  private boolean inRows;
  private boolean inSource;
  private boolean inSecretSource;
  private boolean afterName;
  private boolean afterVariable;

  /** With {@code secretRows}, every value that an INSERT stores is secret. */
  Terms(String sql, boolean secretRows) {
    this.sql = sql;
    this.secretRows = secretRows;
    current = begin(statement, 0);
  }

  /** Returns the term of the lexer's current token. */
  Term add(Lexer lexer) {
    String word = keyword(lexer);
    if (firstWord.isEmpty()) {
      firstWord = word;
    }
    // An alias is the client's choice, so a qualifier does not count.
    if (afterName && !word.equals(".")) {
      mention(current);
    }
    if (afterVariable && (word.equals(":=") || (word.equals("=") && firstWord.equals("SET")))) {
      current.assignsVariable = true;
    }
    afterVariable = lexer.kind() == TokenKind.USER_VARIABLE;
    afterName = Secrets.mentionedIn(sql, lexer.start(), lexer.end());
    if (current.group == statement && inserts()) {
      followInsert(word);
    }
    divide(word);
    return current;
  }

  private String keyword(Lexer lexer) {
    return lexer.kind() == TokenKind.WORD && lexer.end() - lexer.start() <= MAX_KEYWORD_LENGTH
        ? sql.substring(lexer.start(), lexer.end()).toUpperCase(Locale.ROOT)
        : lexer.operator();
  }

  private boolean inserts() {
    return firstWord.equals("INSERT") || firstWord.equals("REPLACE");
  }

  private void followInsert(String word) {
    if (!inSource && (word.equals("VALUES") || word.equals("VALUE"))) {
      inSource = true;
      inRows = true;
      current = begin(statement, 0);
    } else if (!inSource && (word.equals("SELECT") || word.equals("WITH"))) {
      inSource = true;
      inSecretSource = secretRows || (columns != null && columns.mentions);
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
      if (inserts() && !inSource) {
        // This may also be a query in parentheses, after the column list.
        current.secret |= secretRows || (columns != null && columns.mentions);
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
        inSecretSource
            || (group.isRow
                && (secretRows || (columns != null && columns.secretPositions.get(position))));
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
   */
  void finish(boolean secretFollows) {
    if (afterName) {
      mention(current);
    }
    for (Term open = current; secretFollows && open != null; open = open.group.parent) {
      open.secret = true;
    }
    for (Term term : terms) {
      Group group = term.group;
      Term parent = group.parent;
      if (parent != null) {
        term.assignsVariable |= parent.assignsVariable;
        term.secret |= passesDown(parent, group) || (group.mentions && group.isArgumentList());
      }
    }
    terms.forEach(term -> term.secret |= term.mentions > 0);
  }

  /** A term that is secret only because of one group leaves that group's terms to themselves. */
  private static boolean passesDown(Term parent, Group group) {
    return parent.secret || parent.mentions > (group.mentions ? 1 : 0);
  }
}
