package io.polarj.engine.trx;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLongArray;

/** Counts the fields and elements that this package's objects retain: a repeatable heap size. */
public final class RetainedSlots {
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

  private RetainedSlots() {}

  public static long of(Object... roots) {
    return new RetainedSlots().count(roots);
  }

  private long count(Object object) {
    if (object == null || !seen.add(object)) {
      return 1;
    }
    return switch (object) {
      case long[] array -> array.length;
      case AtomicLongArray array -> array.length();
      case Object[] array -> Arrays.stream(array).mapToLong(this::count).sum();
      case Collection<?> collection -> count(collection.toArray());
      case Map<?, ?> map -> map.size() + count(map.values());
      default ->
          object.getClass().getPackage().equals(getClass().getPackage()) ? fields(object) : 1;
    };
  }

  private long fields(Object object) {
    long slots = 0;
    for (Field field : object.getClass().getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())) {
        field.setAccessible(true);
        try {
          slots += count(field.get(object));
        } catch (IllegalAccessException e) {
          throw new IllegalStateException(e);
        }
      }
    }
    return slots;
  }
}
