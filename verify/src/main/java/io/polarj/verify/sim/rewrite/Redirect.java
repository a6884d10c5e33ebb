package io.polarj.verify.sim.rewrite;

import org.jspecify.annotations.NullMarked;

/**
 * Sends the calls of a method, in all its overloads, to a static method. That method takes the
 * receiver first, if there is one, and then the same arguments. It may call the original. Class
 * names have the JVM's form.
 *
 * @param callers the prefix of the classes whose calls are affected
 * @param targetClass empty to omit the calls, whose result is then zero, false or null
 */
@NullMarked
public record Redirect(
    String callers, String owner, String method, String targetClass, String targetMethod) {

  /** The target method has the same name. */
  public static Redirect of(String owner, String method, Class<?> target) {
    return new Redirect("", owner, method, nameOf(target), method);
  }

  public static Redirect omit(String owner, String method) {
    return new Redirect("", owner, method, "", "");
  }

  /** Limits this redirect to the calls from classes with that prefix. */
  public Redirect in(String prefix) {
    return new Redirect(prefix, owner, method, targetClass, targetMethod);
  }

  public Redirect named(String name) {
    return new Redirect(callers, owner, method, targetClass, name);
  }

  static String nameOf(Class<?> type) {
    return type.getName().replace('.', '/');
  }
}
