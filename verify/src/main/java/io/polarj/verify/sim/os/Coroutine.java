package io.polarj.verify.sim.os;

import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a {@link Thread} that the JVM has never started, on the caller's stack. It uses the JDK's
 * internal continuations as virtual threads do, but works for any subclass of {@code Thread}.
 */
@NullMarked
final class Coroutine {
  private static final MethodHandle CREATE;
  private static final MethodHandle RUN;
  private static final MethodHandle YIELD;
  private static final MethodHandle STACK;
  private static final MethodHandle SET_CURRENT_THREAD;
  private static final MethodHandle EXIT;

  static {
    try {
      Class<?> type = Class.forName("jdk.internal.vm.Continuation");
      Class<?> scopeType = Class.forName("jdk.internal.vm.ContinuationScope");
      Object scope = scopeType.getConstructor(String.class).newInstance("simulation");
      MethodHandles.Lookup lookup =
          MethodHandles.privateLookupIn(Thread.class, MethodHandles.lookup());
      MethodHandle create =
          lookup.findConstructor(type, methodType(void.class, scopeType, Runnable.class));
      CREATE = erased(create.bindTo(scope));
      RUN = erased(lookup.findVirtual(type, "run", methodType(void.class)));
      YIELD = lookup.findStatic(type, "yield", methodType(boolean.class, scopeType)).bindTo(scope);
      STACK =
          erased(lookup.findVirtual(type, "getStackTrace", methodType(StackTraceElement[].class)));
      SET_CURRENT_THREAD =
          lookup.findVirtual(
              Thread.class, "setCurrentThread", methodType(void.class, Thread.class));
      EXIT = lookup.findVirtual(Thread.class, "exit", methodType(void.class));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the simulation does not support this JDK; use JDK 25", e);
    }
  }

  private final Thread thread;
  private final Object continuation;

  Coroutine(Thread thread, Runnable body) {
    this.thread = thread;
    try {
      continuation = (Object) CREATE.invokeExact((Object) body);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  private static MethodHandle erased(MethodHandle handle) {
    return handle.asType(handle.type().erase());
  }

  Thread thread() {
    return thread;
  }

  /**
   * Runs the body until it suspends itself or ends. The JIT compiler takes the current thread for a
   * constant, so {@link SimOs#JVM_OPTIONS} keeps this method from being inlined.
   */
  void resume(Thread carrier) {
    try {
      SET_CURRENT_THREAD.invokeExact(carrier, thread);
      try {
        RUN.invokeExact(continuation);
      } finally {
        SET_CURRENT_THREAD.invokeExact(carrier, carrier);
      }
    } catch (Throwable e) {
      throw new IllegalStateException("cannot run " + thread.getName(), e);
    }
  }

  /** Returns false at once if a native frame is on the stack, as in a class's initializer. */
  static boolean suspend() {
    try {
      return (boolean) YIELD.invokeExact();
    } catch (IllegalStateException pinned) {
      return false;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  /** The JVM's cleanup at the end of a thread. */
  void exit() {
    try {
      EXIT.invokeExact(thread);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  /** Call while it is suspended. */
  List<StackTraceElement> stack() {
    try {
      return List.of((StackTraceElement[]) (Object) STACK.invokeExact(continuation));
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
