package io.polarj.verify.sim.rewrite;

import io.polarj.verify.sim.hooks.Hooks;
import io.polarj.verify.sim.hooks.ThreadHooks;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The changes that a {@link Rewriter} makes besides replacing monitors.
 *
 * @param processFields the static fields, as {@code CLASS.FIELD}, of which each simulated process
 *     has its own. It runs the class's initializer again to get them.
 */
@NullMarked
public record Rules(List<Redirect> redirects, Set<String> processFields) {
  private static final String THREAD = "java/lang/Thread";
  private static final String UNSAFE = "jdk/internal/misc/Unsafe";

  /** The rules that put any Java program under the simulated operating system. */
  public static final Rules SYSTEM =
      new Rules(
          List.of(
              Redirect.of("java/lang/System", "nanoTime", Hooks.class),
              Redirect.of("java/lang/System", "currentTimeMillis", Hooks.class),
              Redirect.of("jdk/internal/misc/VM", "getNanoTimeAdjustment", Hooks.class),
              Redirect.of("java/security/SecureRandomSpi", "engineNextBytes", Hooks.class),
              Redirect.of("sun/nio/ch/Net", "socket0", Hooks.class),
              Redirect.of("java/lang/Object", "wait", Hooks.class).named("await"),
              Redirect.of("java/lang/Object", "notify", Hooks.class).named("signal"),
              Redirect.of("java/lang/Object", "notifyAll", Hooks.class).named("signalAll"),
              Redirect.of(THREAD + "$ThreadIdentifiers", "next", ThreadHooks.class),
              Redirect.of("jdk/internal/vm/ContinuationSupport", "isSupported", ThreadHooks.class),
              Redirect.of(THREAD, "start0", ThreadHooks.class),
              Redirect.of(THREAD, "threadState", ThreadHooks.class),
              Redirect.of(THREAD, "alive", ThreadHooks.class),
              Redirect.of(THREAD, "interrupt0", ThreadHooks.class),
              Redirect.of(THREAD, "yield0", ThreadHooks.class),
              Redirect.of(THREAD, "onSpinWait", ThreadHooks.class),
              Redirect.of(THREAD, "sleepNanos0", ThreadHooks.class),
              Redirect.of(UNSAFE, "park", ThreadHooks.class),
              Redirect.of(UNSAFE, "unpark", ThreadHooks.class)),
          Set.of());

  public Rules and(List<Redirect> more) {
    return new Rules(Stream.concat(redirects.stream(), more.stream()).toList(), processFields);
  }

  public Rules withProcessFields(Set<String> fields) {
    return new Rules(redirects, fields);
  }
}
