package io.polarj.server;

import static io.polarj.sql.expr.function.FunctionRegistry.always;

import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.builtin.FunctionLibrary;
import io.polarj.sql.expr.function.FunctionDef;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.NullMarked;

/** The program with three more SQL functions, whose author forgot to count their memory. */
@NullMarked
final class LeakyServer {
  private static final Collection<byte[]> LEAKED = new ConcurrentLinkedQueue<>();

  private LeakyServer() {}

  public static void main(String[] arguments) {
    var _ = FunctionLibrary.implementedNames();
    define("HOARD", (_, context) -> fill(new ArrayDeque<>(), context));
    define("LEAK", (_, context) -> fill(LEAKED, context));
    define(
        "FREE_LEAKED",
        (_, _) -> {
          LEAKED.clear();
          return 0L;
        });
    PolarJ.main(arguments);
  }

  private static void define(String name, FunctionDef.Implementation body) {
    FunctionRegistry.dynamic(name, Volatility.VOLATILE, 0, 0, always(MySqlTypes.BIGINT), body);
  }

  /** Allocates as fast as it can, until it is interrupted. */
  private static Object fill(Collection<byte[]> kept, EvalContext context) {
    while (true) {
      kept.add(new byte[2000]);
      context.checkInterrupted();
    }
  }
}
