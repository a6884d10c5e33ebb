package io.polarj.sql.parse;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.StatementSize;
import io.polarj.sql.metadata.event.Event;
import io.polarj.sql.metadata.program.CreationContext;
import io.polarj.sql.metadata.program.Routine;
import io.polarj.sql.metadata.program.RoutineKind;
import io.polarj.sql.metadata.program.Trigger;
import io.polarj.sql.parse.ast.Program;
import io.polarj.sql.value.charset.ConnectionCharsets;
import io.polarj.sql.value.type.Collations;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** Parses the stored text of routines, triggers and events, and caches the trees. Thread-safe. */
public final class Programs {
  private static final long CACHED_BYTES = Runtime.getRuntime().maxMemory() / 32;

  /** Releases the programs that were dropped or replaced. */
  private static final Duration MAX_IDLE = Duration.ofMinutes(10);

  private record EventKey(String body, CreationContext context) {}

  private record TriggerKey(Trigger trigger, List<ColumnDef> columns) {}

  private static final Cache<Routine, Program> ROUTINES = cache(routine -> routine.source().body());
  private static final Cache<TriggerKey, Program> TRIGGERS = cache(key -> key.trigger().body());

  private static final Cache<EventKey, Program> EVENTS = cache(EventKey::body);

  private Programs() {}

  private static <K> Cache<K, Program> cache(Function<K, String> body) {
    return Caffeine.newBuilder()
        .executor(Runnable::run)
        .expireAfterAccess(MAX_IDLE)
        .maximumWeight(CACHED_BYTES)
        .<K, Program>weigher((key, _) ->
            Math.clamp(
                StatementSize.of(body.apply(key), LexerOptions.DEFAULT).treeBytes(0),
                1,
                Integer.MAX_VALUE))
        .build();
  }

  public static Program of(Routine routine) {
    return ROUTINES.get(routine, Programs::parse);
  }

  public static Program of(Event event) {
    return EVENTS.get(
        new EventKey(event.body(), event.context()),
        key ->
            parser(key.body(), key.context(), new ProgramScope(null, null)).procedure(List.of()));
  }

  /** Throws error 1054 if the trigger uses a column that the table lacks. */
  public static Program of(Trigger trigger, TableDef table) {
    return TRIGGERS.get(
        new TriggerKey(trigger, table.columns()),
        key ->
            parser(
                    trigger.body(),
                    trigger.context(),
                    new ProgramScope(trigger.point(), key.columns()))
                .trigger());
  }

  private static Program parse(Routine routine) {
    Routine.Source source = routine.source();
    String text =
        "("
            + source.parameters()
            + ") "
            + (source.returns() == null ? "" : "RETURNS " + source.returns())
            + " "
            + source.body();
    BodyParser parser = parser(text, routine.context(), new ProgramScope(null, null));
    List<Program.Parameter> parameters = parser.declarations().parameters(routine.kind());
    return routine.kind() == RoutineKind.PROCEDURE
        ? parser.procedure(parameters)
        : parser.function(
            parameters, parser.declarations().result(routine.name()), routine.qualifiedName());
  }

  private static BodyParser parser(String text, CreationContext context, ProgramScope scope) {
    TokenCursor tokens =
        new TokenCursor(
            text,
            new ParserOptions(
                context.modes(),
                new ConnectionCharsets(
                    context.clientCharset(),
                    Collations.byName(context.connectionCollation()).characterSet())));
    return new BodyParser(tokens, scope, Collations.byName(context.databaseCollation()));
  }
}
