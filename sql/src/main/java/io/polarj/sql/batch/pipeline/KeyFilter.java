package io.polarj.sql.batch.pipeline;

import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Form;
import java.util.Comparator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The values that a field needs to find a partner in a join. The join passes it down to the scan of
 * that field, which then drops the other rows first.
 *
 * @param form that of the keys. The filter passes all values of another form.
 * @param keys null if only the minimum and the maximum are known
 */
@NullMarked
public record KeyFilter(int field, Form form, long min, long max, @Nullable KeyBitmap keys) {
  /** The filters that drop the most rows come first. */
  public static final Comparator<KeyFilter> BY_DENSITY =
      Comparator.comparingDouble(filter -> filter.keys == null ? 1 : filter.keys.density());

  public KeyFilter on(int otherField) {
    return new KeyFilter(otherField, form, min, max, keys);
  }

  public boolean excludes(long lowest, long highest) {
    return highest < min || lowest > max;
  }

  public Batch filter(Batch batch) {
    return keys == null || batch.size() == 0 || !batch.field(field).form().equals(form)
        ? batch
        : batch.select(keys.matches(batch.field(field).numbers()));
  }
}
