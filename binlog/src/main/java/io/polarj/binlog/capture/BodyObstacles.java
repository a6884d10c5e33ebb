package io.polarj.binlog.capture;

import io.polarj.engine.schema.Collation;
import io.polarj.sql.bind.validate.SyntaxCheck;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.metadata.variable.VariableReference;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.session.binlog.Mysql9Functions;
import io.polarj.sql.session.binlog.MysqlNames;
import io.polarj.sql.value.type.Collations;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds the names and syntax for which MySQL refuses to create a view or stored program. Single
 * use.
 */
final class BodyObstacles {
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
    outline.nested().forEach(body::checkStatement);
    outline.trees().forEach(tree -> body.check(() -> SyntaxCheck.run(tree)));
    List<Token> tokens = Lexer.tokens(outline.text(), outline.lexerOptions());
    Mysql9Functions.ofVectors(tokens)
        .ifPresent(call -> body.obstacles.add("MySQL 8.4 lacks " + call));
    Mysql9Functions.removed(tokens)
        .ifPresent(
            call -> body.obstacles.add("MySQL 9.6 needs component_classic_hashing for " + call));
    return body.obstacles;
  }

  private void check(Runnable validation) {
    try {
      validation.run();
    } catch (SqlException mistake) {
      refuse("a program with this error: " + mistake.getMessage());
    }
  }

  private void checkToken(int position) {
    Token token = text.at(position);
    if (token.kind() == TokenKind.SYSTEM_VARIABLE) {
      checkVariable(token.text().substring(token.text().indexOf('.') + 1));
      checkScope(token.text());
    } else if (token.is("AS") && text.at(position + 1).is("OF")) {
      refuse("AS OF");
    } else if (token.is("ARRAY") && text.at(position + 1).isOperator(")")) {
      refuse("a cast to an array");
    } else if (text.isAny(position, "DATE", "TIMESTAMP")
        && text.at(position + 1).value() instanceof String date) {
      checkDate(date, text.at(position - 1).is("DEFAULT"));
    } else if (token.is("NAMES") && text.at(position + 2).is("COLLATE")) {
      check(() ->
          Collations.of(
              StatementText.string(text.at(position + 1)),
              StatementText.string(text.at(position + 3)),
              Collation.DEFAULT));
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

  private void checkDate(String literal, boolean isDefault) {
    if (isDefault || literal.contains("-00")) {
      obstacles.add("MySQL may refuse the date literal '" + literal + "'");
    }
  }

  private void checkScope(String written) {
    if (written.matches("(?i)(global|session|local)\\..*")) {
      check(() -> VariableReference.parse(written).requireScope());
    }
  }

  private void checkVariable(String name) {
    if (!MysqlNames.isVariable(name)) {
      obstacles.add("MySQL may lack the variable '" + name + "'");
    }
  }

  private void checkStatement(Outline.Nested nested) {
    List<Token> tokens =
        IntStream.rangeClosed(text.first(nested.span()), text.last(nested.span()))
            .mapToObj(text::at)
            .toList();
    String refused = MysqlStatements.refused(nested.statement(), tokens);
    if (refused != null) {
      refuse(refused);
    } else if (nested.statement() instanceof SessionCommand.Maintain analyze
        && analyze.histograms() != null) {
      check(analyze.histograms()::requireDistinctColumns);
    } else if (nested.statement() instanceof Statement.Ddl && isUnchecked(nested)) {
      obstacles.add(
          "MySQL checks the expressions and partitions of a program's DDL at once, and PolarJ only when it runs");
    }
  }

  private boolean isUnchecked(Outline.Nested ddl) {
    return !ddl.outline().clauses(Outline.Kind.EXPRESSION).isEmpty()
        || text.at(text.find(text.first(ddl.span()), "PARTITION") + 1).is("BY");
  }

  private void refuse(String subject) {
    obstacles.add("MySQL refuses " + subject);
  }
}
