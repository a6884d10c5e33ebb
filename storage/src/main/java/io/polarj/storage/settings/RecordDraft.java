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
public final class RecordDraft {
  private RecordDraft() {}

  /**
   * Builds a record from the builder's fields.
   *
   * @throws IllegalStateException if the fields do not match the record's components
   */
  public static <R extends Record> R finish(Class<R> type, Object draft) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    Object[] values = new Object[components.length];
    try {
      for (int i = 0; i < components.length; i++) {
        types[i] = components[i].getType();
        values[i] = field(draft, components[i]).get(draft);
      }
      return type.getDeclaredConstructor(types).newInstance(values);
    } catch (InvocationTargetException refused) {
      if (refused.getCause() instanceof RuntimeException reason) {
        throw reason;
      }
      throw new IllegalStateException("cannot construct " + type.getName(), refused);
    } catch (ReflectiveOperationException different) {
      throw misfit(type, draft, different);
    }
  }

  /**
   * Returns a copy of the record with the change applied.
   *
   * @param draft a new builder
   * @throws IllegalStateException if its fields do not match the record's components
   */
  public static <R extends Record, D> R change(R record, D draft, Consumer<? super D> change) {
    @SuppressWarnings("unchecked") // the class of an R
    Class<R> type = (Class<R>) record.getClass();
    try {
      for (RecordComponent component : type.getRecordComponents()) {
        field(draft, component).set(draft, component.getAccessor().invoke(record));
      }
    } catch (ReflectiveOperationException different) {
      throw misfit(type, draft, different);
    }
    change.accept(draft);
    return finish(type, draft);
  }

  private static Field field(Object draft, RecordComponent component) throws NoSuchFieldException {
    Field field = draft.getClass().getField(component.getName());
    if (field.getType() != component.getType()) {
      throw new NoSuchFieldException(component.getName() + " of type " + component.getType());
    }
    return field;
  }

  private static IllegalStateException misfit(
      Class<?> type, Object draft, ReflectiveOperationException different) {
    return new IllegalStateException(
        draft.getClass().getName() + " is not a builder for " + type.getName(), different);
  }
}
