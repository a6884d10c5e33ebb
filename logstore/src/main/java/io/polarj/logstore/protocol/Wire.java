package io.polarj.logstore.protocol;

import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The encoding of lists and optional values, in messages and on disk. */
public final class Wire {
  private Wire() {}

  public static <T> void putList(
      MessageWriter out, List<T> values, BiConsumer<T, MessageWriter> element) {
    out.putInt(values.size());
    for (T value : values) {
      element.accept(value, out);
    }
  }

  public static <T> List<T> getList(MessageReader in, Function<MessageReader, T> element) {
    int count = in.getCount(Integer.BYTES);
    List<T> values = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      values.add(element.apply(in));
    }
    return values;
  }

  public static void putView(MessageWriter out, Optional<View> view) {
    out.putBoolean(view.isPresent());
    view.ifPresent(present -> present.writeTo(out));
  }

  public static Optional<View> getView(MessageReader in) {
    return in.getBoolean() ? Optional.of(View.readFrom(in)) : Optional.empty();
  }
}
