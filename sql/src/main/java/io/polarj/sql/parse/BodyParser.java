package io.polarj.sql.parse;

import io.polarj.engine.schema.Collation;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.metadata.program.ProgramVariable;
import io.polarj.sql.metadata.variable.VariableCatalog;
import io.polarj.sql.parse.ast.Assignment;
import io.polarj.sql.parse.ast.Expression;
import io.polarj.sql.parse.ast.Instruction;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.Program;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Parses the body of a stored program and resolves its variables, labels and cursors. Single use.
 */
final class BodyParser {
  private static final int MAX_NESTING = 128;
  private static final Set<String> SPECIAL_SETS =
      Set.of("TRANSACTION", "PASSWORD", "ROLE", "DEFAULT");

  private record Label(int id, boolean loop) {}

  private final TokenCursor tokens;
  private final ProgramScope scope;
  private final DeclarationParser declarations;
  private final Map<String, Label> labels = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private String kind;
  private boolean hasReturn;
  private int nextId;
  private int nesting;

  BodyParser(TokenCursor tokens, ProgramScope scope, Collation defaultCollation) {
    this.tokens = tokens;
    this.scope = scope;
    this.declarations = new DeclarationParser(tokens, scope, defaultCollation);
    tokens.resolveIn(scope);
  }

  DeclarationParser declarations() {
    return declarations;
  }

  Program procedure(List<Program.Parameter> parameters) {
    return program("procedure", parameters, null);
  }

  Program trigger() {
    return program("trigger", List.of(), null);
  }

  Program function(List<Program.Parameter> parameters, ProgramVariable result, String name) {
    Program program = program("function", parameters, result);
    if (!hasReturn) {
      throw SqlError.SP_NORETURN.with(name);
    }
    return program;
  }

  private Program program(
      String programKind, List<Program.Parameter> parameters, ProgramVariable result) {
    kind = programKind;
    Instruction body = instruction();
    scope.tables().assignLocks();
    scope.parsed().forEach(tokens.outline()::addTree);
    return new Program(parameters, result, scope.rowFields(), scope.slots(), body);
  }

  private Instruction instruction() {
    if (++nesting > MAX_NESTING) {
      throw SqlError.STATEMENT_TOO_DEEP.with(MAX_NESTING);
    }
    Instruction instruction =
        tokens.peek().isName() && tokens.peek(1).isOperator(":") ? labeled() : unlabeled();
    nesting--;
    return instruction;
  }

  private Instruction unlabeled() {
    if (tokens.accept("OPEN")) {
      return scope.cursor(tokens.name());
    }
    if (tokens.accept("CLOSE")) {
      return new Instruction.Close(scope.cursor(tokens.name()).cursor());
    }
    return switch (tokens.peek().upper()) {
      case "BEGIN" -> block(nextId++);
      case "LOOP", "WHILE", "REPEAT" -> loop(nextId++);
      case "IF" -> choice("IF", "ELSEIF");
      case "CASE" -> choice("CASE", "WHEN");
      case "LEAVE", "ITERATE" -> jump();
      case "RETURN" -> returnValue();
      case "FETCH" -> fetch();
      case "SET" -> set();
      default -> checked(sql());
    };
  }

  private Instruction labeled() {
    String name = tokens.name();
    tokens.expectSymbol(":");
    Label label = new Label(nextId++, !tokens.peek().is("BEGIN"));
    if (labels.putIfAbsent(name, label) != null) {
      throw SqlError.SP_LABEL_REDEFINE.with(name);
    }
    Instruction instruction = label.loop() ? loop(label.id()) : block(label.id());
    labels.remove(name);
    String endName = tokens.peek().isName() ? tokens.name() : name;
    if (!endName.equalsIgnoreCase(name)) {
      throw SqlError.SP_LABEL_MISMATCH.with(endName);
    }
    return instruction;
  }

  /** One or more statements, each followed by a semicolon. */
  private Instruction sequence() {
    List<Instruction> instructions = new ArrayList<>();
    do {
      instructions.add(instruction());
      tokens.expectSymbol(";");
    } while (Stream.of("END", "ELSE", "ELSEIF", "WHEN", "UNTIL").noneMatch(tokens.peek()::is));
    return new Instruction.Sequence(instructions);
  }

  private Instruction block(int id) {
    tokens.expect("BEGIN");
    scope.enter();
    List<Instruction> initialization = new ArrayList<>();
    List<Integer> cursors = new ArrayList<>();
    List<Instruction.Handler> handlers = new ArrayList<>();
    while (tokens.accept("DECLARE")) {
      if (tokens.peek(1).is("HANDLER")) {
        handler(handlers);
      } else if (tokens.peek(1).is("CURSOR")) {
        if (!handlers.isEmpty()) {
          throw SqlError.SP_CURSOR_AFTER_HANDLER.with();
        }
        cursors.add(cursor());
      } else if (!cursors.isEmpty() || !handlers.isEmpty()) {
        throw SqlError.SP_VARCOND_AFTER_CURSHNDLR.with();
      } else if (tokens.peek(1).is("CONDITION")) {
        scope.declareCondition(declaredName("CONDITION"), ConditionParser.value(tokens));
      } else {
        initialization.addAll(declarations.variables());
      }
      tokens.expectSymbol(";");
    }
    Instruction body = tokens.peek().is("END") ? new Instruction.Sequence(List.of()) : sequence();
    tokens.expect("END");
    scope.leave();
    handlers.sort(Comparator.comparingInt(handler -> handler.condition().precedence()));
    return new Instruction.Block(
        id, new Instruction.Sequence(initialization), cursors, handlers, body);
  }

  private String declaredName(String what) {
    String name = tokens.name();
    tokens.expect(what);
    tokens.expect("FOR");
    return name;
  }

  private int cursor() {
    String name = declaredName("CURSOR");
    int start = tokens.mark();
    Instruction.Sql sql = sql();
    if (!(sql.statement() instanceof Statement.Query query)) {
      tokens.rewind(start);
      throw tokens.syntaxError();
    }
    if (!query.targets().isEmpty()) {
      throw SqlError.SP_BAD_CURSOR_SELECT.with();
    }
    scope.declareCursor(name, new Instruction.Open(nextId, sql));
    return nextId++;
  }

  private void handler(List<Instruction.Handler> handlers) {
    boolean exits = tokens.accept("EXIT");
    if (!exits) {
      tokens.expect("CONTINUE");
    }
    tokens.expect("HANDLER");
    tokens.expect("FOR");
    List<Instruction.Condition> conditions = tokens.list(() -> ConditionParser.handled(tokens));
    // A handler cannot jump to the labels around it.
    Map<String, Label> outerLabels = Map.copyOf(labels);
    labels.clear();
    Instruction body = instruction();
    labels.putAll(outerLabels);
    for (Instruction.Condition condition : conditions) {
      if (handlers.stream().anyMatch(other -> other.condition().equals(condition))) {
        throw SqlError.SP_DUP_HANDLER.with();
      }
      handlers.add(new Instruction.Handler(condition, exits, body));
    }
  }

  private Instruction loop(int id) {
    String word = tokens.peek().upper();
    Expression before = null;
    Expression after = null;
    if (tokens.accept("WHILE")) {
      before =
          ProgramExpressions.tested(ProgramExpressions.before("DO", tokens) + " IS TRUE", tokens);
      tokens.expect("DO");
    } else if (!tokens.accept("REPEAT")) {
      tokens.expect("LOOP");
    }
    Instruction body = sequence();
    if (word.equals("REPEAT")) {
      tokens.expect("UNTIL");
      String until =
          ProgramExpressions.text(
              tokens, () -> tokens.peek().is("END") && tokens.peek(1).is("REPEAT"));
      after = ProgramExpressions.tested("(" + until + ") IS NOT TRUE", tokens);
    }
    tokens.expect("END");
    tokens.expect(word);
    return new Instruction.Loop(id, before, body, after);
  }

  /** Each branch has its own selector, so a condition that is not reached opens no tables. */
  private Instruction choice(String word, String branchWord) {
    tokens.expect(word);
    boolean isCase = word.equals("CASE");
    String operand =
        isCase && !tokens.peek().is("WHEN") ? ProgramExpressions.before("WHEN", tokens) : null;
    if (isCase) {
      tokens.expect("WHEN");
    }
    List<String> arms = new ArrayList<>();
    List<Instruction> branches = new ArrayList<>();
    do {
      String test = ProgramExpressions.before("THEN", tokens);
      // Unlike the expression, the CASE statement compares as = does.
      String condition = operand == null ? test : "`case`.` operand` = (" + test + ")";
      arms.add(" WHEN " + condition + " THEN " + branches.size());
      tokens.expect("THEN");
      branches.add(sequence());
    } while (tokens.accept(branchWord));
    Instruction otherwise = isCase ? null : new Instruction.Sequence(List.of());
    if (tokens.accept("ELSE")) {
      otherwise = sequence();
    }
    tokens.expect("END");
    tokens.expect(word);
    // The derived table evaluates the operand of a simple CASE only once.
    Stream<String> selectors =
        operand == null
            ? arms.stream().map(arm -> "CASE" + arm + " END")
            : Stream.of(
                "SELECT CASE"
                    + String.join("", arms)
                    + " END FROM (SELECT "
                    + operand
                    + " AS ` operand` LIMIT 1) AS `case`");
    return new Instruction.Choice(
        selectors.map(text -> ProgramExpressions.tested(text, tokens)).toList(),
        branches,
        otherwise);
  }

  private Instruction jump() {
    String verb = tokens.next().upper();
    String name = tokens.name();
    Label label = labels.get(name);
    boolean iterate = verb.equals("ITERATE");
    if (label == null || (iterate && !label.loop())) {
      throw SqlError.SP_LILABEL_MISMATCH.with(verb, name);
    }
    return new Instruction.Jump(label.id(), iterate);
  }

  private Instruction returnValue() {
    tokens.expect("RETURN");
    if (!kind.equals("function")) {
      throw SqlError.SP_BADRETURN.with();
    }
    hasReturn = true;
    return new Instruction.Return(ProgramExpressions.stored(tokens));
  }

  private Instruction fetch() {
    tokens.expect("FETCH");
    if (!tokens.acceptAll("NEXT", "FROM")) {
      tokens.accept("FROM");
    }
    int cursor = scope.cursor(tokens.name()).cursor();
    tokens.expect("INTO");
    return new Instruction.Fetch(cursor, tokens.list(() -> scope.requireVariable(tokens.name())));
  }

  /** In a stored program, each assignment of a SET is a statement that sees the ones before it. */
  private Instruction set() {
    Token first = tokens.peek(1);
    if (first.kind() == TokenKind.WORD
        && scope.variable(List.of(first.text())) == null
        && (SPECIAL_SETS.contains(first.upper()) || tokens.peek(2).is("TRANSACTION"))) {
      return checked(sql());
    }
    tokens.expect("SET");
    SetParser others = new SetParser(tokens);
    return new Instruction.Sequence(tokens.list(() -> assignment(others)));
  }

  private Instruction assignment(SetParser others) {
    int start = tokens.mark();
    ProgramVariable variable = tokens.peek().isName() ? scope.assigned(tokens.nameParts()) : null;
    if (variable != null && (tokens.acceptSymbol("=") || tokens.acceptSymbol(":="))) {
      return new Instruction.Assign(variable, ProgramExpressions.stored(tokens));
    }
    tokens.rewind(start);
    Assignment assignment = others.assignment();
    if (assignment instanceof Assignment.ToSystemVariable system) {
      VariableCatalog.require(system.name());
      tokens.outline().add(Outline.Kind.SYSTEM_VARIABLE, system.name(), tokens.spanFrom(start));
    }
    return checked(
        new Instruction.Sql(
            new Outline("SET " + tokens.textFrom(start), tokens.options().lexer()),
            ProgramScope.uniquePlanKey(),
            new SessionCommand.SetVariables(List.of(assignment))));
  }

  private Instruction.Sql sql() {
    if (tokens.atEnd()) {
      throw tokens.syntaxError();
    }
    ProgramRules.requireAllowed(tokens);
    int start = tokens.mark();
    while (!tokens.atEnd()) {
      tokens.next();
    }
    String text = tokens.textFrom(start);
    MySqlParser.Parsed parsed = MySqlParser.parse(text, tokens.options());
    Statement statement = parsed.statement();
    tokens
        .outline()
        .add(new Outline.Nested(statement, parsed.outline(), tokens.spanFrom(start), 0));
    scope.tables().addTargets(statement);
    return new Instruction.Sql(parsed.outline(), ProgramScope.uniquePlanKey(), statement);
  }

  private Instruction checked(Instruction.Sql sql) {
    if (!kind.equals("procedure")) {
      ProgramRules.requireAllowedIn(kind, sql.statement());
    }
    return sql;
  }
}
