package io.polarj.sql.session.result;

import com.google.common.collect.ForwardingList;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.sql.value.type.ResultColumn;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The columns of a result. They keep their latest encoding for clients, which a cached plan would
 * otherwise repeat in each execution. Thread-safe.
 */
@NullMarked
public final class ResultColumns extends ForwardingList<ResultColumn> {
  private record Encoded(@Nullable CharacterSet characterSet, byte[][] definitions) {}

  private final List<ResultColumn> columns;
  private volatile @Nullable Encoded latest;

  private ResultColumns(List<ResultColumn> columns) {
    this.columns = List.copyOf(columns);
  }

  public static ResultColumns of(List<ResultColumn> columns) {
    return columns instanceof ResultColumns same ? same : new ResultColumns(columns);
  }

  /** The encoder's result must depend only on the column and the character set. */
  public byte[][] encoded(
      @Nullable CharacterSet characterSet, Function<ResultColumn, byte[]> encoder) {
    Encoded encoded = latest;
    if (encoded == null || encoded.characterSet != characterSet) {
      encoded = new Encoded(characterSet, columns.stream().map(encoder).toArray(byte[][]::new));
      latest = encoded;
    }
    return encoded.definitions;
  }

  @Override
  public List<ResultColumn> delegate() {
    return columns;
  }
}
