package io.polarj.storage.settings;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.function.Consumer;

/**
 * Makes records of settings from drafts, so that whoever chooses a few values names them instead of
 * counting arguments: {@code settings.with(draft -> draft.window = 16)}.
 *
 * <p>A draft is a class with a public field for each component of the record, of the same name and
 * type; what the fields begin with are the usual values. They are found by reflection, which saves
 * copying each by hand, and is meant for what is made once. The record checks its values as ever.
 */
public final class RecordDraft {
  private RecordDraft() {}

  /**
   * The record that the draft describes.
   *
   * @throws IllegalStateException when the draft's fields are not the record's components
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
      throw new IllegalStateException("cannot make a " + type.getName(), refused);
    } catch (ReflectiveOperationException different) {
      throw misfit(type, draft, different);
    }
  }

  /**
   * The record with what the change makes of its values.
   *
   * @param draft a new one
   * @throws IllegalStateException when the draft's fields are not the record's components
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
        draft.getClass().getName() + " is no draft of " + type.getName(), different);
  }
}
