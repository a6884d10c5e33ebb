package io.polarj.verify.sim;

import io.polarj.verify.sim.cluster.Plan;
import io.polarj.verify.sim.coverage.Probes;
import io.polarj.verify.sim.rewrite.RewritingLoader;
import java.lang.reflect.Method;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** The main class of a seed's JVM. The last line of its output is the {@link Verdict}. */
@NullMarked
final class SeedMain {
  private SeedMain() {}

  /**
   * Takes the program, the encoded plan, the cache of rewritten classes, the debug flag, and
   * optionally a file for the {@link Probes}.
   */
  public static void main(String[] arguments) throws ReflectiveOperationException {
    String plan = arguments[1];
    Plan decoded = Plan.decode(plan);
    ClassLoader loader =
        new RewritingLoader(decoded.rules(), decoded.mutant().mutations(), Path.of(arguments[2]));
    Watchdog.start();
    Thread.currentThread().setContextClassLoader(loader);
    Method run =
        loader.loadClass(arguments[0]).getDeclaredMethod("run", String.class, boolean.class);
    run.setAccessible(true);
    Object verdict = run.invoke(null, plan, Boolean.parseBoolean(arguments[3]));
    if (arguments.length > 4) {
      loader
          .loadClass(Probes.class.getName())
          .getMethod("write", Path.class)
          .invoke(null, Path.of(arguments[4]));
    }
    System.out.println(verdict);
    Runtime.getRuntime().halt(0);
  }
}
