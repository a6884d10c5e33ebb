package io.polarj.storage.settings;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.function.Consumer;

/**
 * Builds settings records from mutable builders, so that callers set values by name: {@code
 * settings.with(builder -> builder.window = 16)}.
 *
 * <p>A builder has a public field for each record component, with the same name and type,
 * initialized to the default. Fields are copied by reflection, so this is not for hot paths. The
 * record's constructor validates the values as usual.
 */
public final class RecordBuilder {
  private RecordBuilder() {}

  /**
   * Builds a record from the builder's fields.
   *
   * @throws IllegalStateException if the fields do not match the record's components
   */
  public static <R extends Record> R finish(Class<R> type, Object builder) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    Object[] values = new Object[components.length];
    try {
      for (int i = 0; i < components.length; i++) {
        types[i] = components[i].getType();
        values[i] = field(builder, components[i]).get(builder);
      }
      return type.getDeclaredConstructor(types).newInstance(values);
    } catch (InvocationTargetException refused) {
      if (refused.getCause() instanceof RuntimeException reason) {
        throw reason;
      }
      throw new IllegalStateException("cannot construct " + type.getName(), refused);
    } catch (ReflectiveOperationException different) {
      throw misfit(type, builder, different);
    }
  }

  /**
   * Returns a copy of the record with the change applied.
   *
   * @param builder a new builder
   * @throws IllegalStateException if its fields do not match the record's components
   */
  public static <R extends Record, D> R change(R record, D builder, Consumer<? super D> change) {
    @SuppressWarnings("unchecked") // the class of an R
    Class<R> type = (Class<R>) record.getClass();
    try {
      for (RecordComponent component : type.getRecordComponents()) {
        field(builder, component).set(builder, component.getAccessor().invoke(record));
      }
    } catch (ReflectiveOperationException different) {
      throw misfit(type, builder, different);
    }
    change.accept(builder);
    return finish(type, builder);
  }

  private static Field field(Object builder, RecordComponent component)
      throws NoSuchFieldException {
    Field field = builder.getClass().getField(component.getName());
    if (field.getType() != component.getType()) {
      throw new NoSuchFieldException(component.getName() + " of type " + component.getType());
    }
    return field;
  }

  private static IllegalStateException misfit(
      Class<?> type, Object builder, ReflectiveOperationException different) {
    return new IllegalStateException(
        builder.getClass().getName() + " is not a builder for " + type.getName(), different);
  }
}
