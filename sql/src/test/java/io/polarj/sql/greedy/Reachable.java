package io.polarj.sql.greedy;

import com.github.benmanes.caffeine.cache.Cache;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the operators of cached plans, also those that only an expression refers to. */
@NullMarked
final class Reachable {
  private Reachable() {}

  /** Follows arrays, collections, caches and the fields of this module's classes. */
  static Set<Class<?>> classes(Object root) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Object> open = new ArrayDeque<>(Set.of(root));
    while (!open.isEmpty()) {
      references(open.remove()).filter(Objects::nonNull).filter(seen::add).forEach(open::add);
    }
    return seen.stream().map(Object::getClass).collect(Collectors.toSet());
  }

  private static Stream<?> references(Object object) {
    return switch (object) {
      case Object[] array -> Arrays.stream(array);
      case Collection<?> collection -> collection.stream();
      case Map<?, ?> map -> map.values().stream();
      case Cache<?, ?> cache -> Stream.of(cache.asMap());
      default ->
          Stream.<Class<?>>iterate(
                  object.getClass(),
                  type -> type.getName().startsWith("io.polarj.sql."),
                  Class::getSuperclass)
              .flatMap(type -> Stream.of(type.getDeclaredFields()))
              .filter(field -> !Modifier.isStatic(field.getModifiers()))
              .flatMap(field -> value(field, object));
    };
  }

  private static Stream<Object> value(Field field, Object object) {
    field.setAccessible(true);
    try {
      return Stream.ofNullable(field.get(object));
    } catch (IllegalAccessException e) {
      throw new LinkageError("cannot read " + field, e);
    }
  }
}
