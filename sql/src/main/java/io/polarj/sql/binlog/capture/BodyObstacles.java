package io.polarj.sql.binlog.capture;

import io.polarj.sql.ast.Outline;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the names and syntax for which MySQL 8.4 refuses to create a view or stored program. Single
 * use.
 */
final class BodyObstacles {
  /** The first words of the statements that MySQL has removed or never had. */
  private static final Pattern OWN_STATEMENT =
      Pattern.compile(
          "(SHOW MASTER|(SHOW|START|STOP|RESET) SLAVE|(RESET|CHANGE|PURGE) MASTER|FLUSH HOSTS|MIGRATION)\\b");

  private final StatementText text;
  private final List<String> obstacles = new ArrayList<>();

  private BodyObstacles(Outline outline) {
    text = new StatementText(outline);
  }

  static List<String> of(Outline outline) {
    BodyObstacles body = new BodyObstacles(outline);
    for (int i = 0; i < body.text.size(); i++) {
      body.checkToken(i);
    }
    outline
        .clauses(Outline.Kind.SYSTEM_VARIABLE)
        .forEach(assigned -> body.checkVariable(assigned.name()));
    outline.nested().forEach(nested -> body.checkStatement(body.text.first(nested.span())));
    return body.obstacles;
  }

  private void checkToken(int position) {
    Token token = text.at(position);
    if (token.kind() == TokenKind.SYSTEM_VARIABLE) {
      checkVariable(token.text().substring(token.text().indexOf('.') + 1));
    } else if (token.kind() == TokenKind.QUOTED_IDENTIFIER && token.text().endsWith(" ")) {
      refuse("the name '" + token.text() + "'");
    } else if (token.is("GROUP") && text.at(position + 1).is("BY") && hasDirection(position)) {
      refuse("ASC and DESC in GROUP BY");
    } else if (token.is("VALUES")
        && text.at(position + 1).isOperator("(")
        && beginsQuery(position)) {
      refuse("a VALUES query without ROW");
    }
  }

  private boolean hasDirection(int group) {
    int depth = text.depth(group);
    for (int i = group;
        !text.isEnd(i) && !text.at(i).isOperator(";") && text.depth(i) >= depth;
        i++) {
      if (text.depth(i) == depth && text.isAny(i, "ORDER", "ASC", "DESC")) {
        return !text.at(i).is("ORDER");
      }
    }
    return false;
  }

  private boolean beginsQuery(int position) {
    return text.isAny(position - 1, "AS", "UNION", "ALL", "EXCEPT", "INTERSECT")
        || (text.at(position - 1).isOperator("(")
            && text.isAny(position - 2, "AS", "FROM", "JOIN"));
  }

  private void checkVariable(String name) {
    if (!MysqlNames.isVariable(name)) {
      obstacles.add("MySQL may lack the variable '" + name + "'");
    }
  }

  private void checkStatement(int first) {
    Matcher own = OWN_STATEMENT.matcher(text.at(first).upper() + " " + text.at(first + 1).upper());
    if (own.lookingAt()) {
      refuse(own.group());
    }
  }

  private void refuse(String subject) {
    obstacles.add("MySQL refuses " + subject);
  }
}
