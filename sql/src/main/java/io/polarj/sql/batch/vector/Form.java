package io.polarj.sql.batch.vector;

import io.polarj.engine.api.ColumnValues;
import io.polarj.engine.schema.ColumnType;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.function.LongFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the numbers of a {@link Vector} stand for. {@link ColumnValues} describes the encodings. */
@NullMarked
public sealed interface Form {
  long MICROS_PER_SECOND = 1_000_000;
  long MICROS_PER_DAY = 86_400 * MICROS_PER_SECOND;

  /** The value of a number other than NULL. */
  Object box(long number);

  /** The form in which a column of this type is stored, or null if it has a dictionary. */
  static @Nullable Form ofColumn(ColumnType type) {
    return switch (type.kind()) {
      case DECIMAL -> new Decimal(type.scale(), type.scale());
      case FLOAT -> Plain.FLOAT;
      case DOUBLE -> Plain.DOUBLE;
      case DATE -> Plain.DATE;
      case DATETIME, TIMESTAMP -> Plain.DATETIME;
      default -> ColumnValues.isNumber(type) ? Plain.INTEGER : null;
    };
  }

  enum Plain implements Form {
    INTEGER,
    FLOAT,
    DOUBLE,
    DATE,
    DATETIME;

    @Override
    public Object box(long number) {
      return switch (this) {
        case INTEGER -> (Object) number;
        case FLOAT -> (Object) (float) Double.longBitsToDouble(number);
        case DOUBLE -> (Object) Double.longBitsToDouble(number);
        case DATE -> LocalDate.ofEpochDay(number);
        case DATETIME ->
            LocalDateTime.ofEpochSecond(
                Math.floorDiv(number, MICROS_PER_SECOND),
                (int) Math.floorMod(number, MICROS_PER_SECOND) * 1000,
                ZoneOffset.UTC);
      };
    }
  }

  /** Numbers with {@code scale} decimals, whose values have zeros up to {@code paddedScale}. */
  record Decimal(int scale, int paddedScale) implements Form {
    @Override
    public BigDecimal box(long number) {
      return BigDecimal.valueOf(number, scale).setScale(paddedScale);
    }
  }

  /**
   * Positions among values of any class. Two positions can have equal values.
   *
   * @param sharedEntries their number if their memory is counted until the run ends, as that of a
   *     join's table is, and otherwise 0
   */
  record Dictionary(LongFunction<Object> entries, int sharedEntries) implements Form {
    public Dictionary(LongFunction<Object> entries) {
      this(entries, 0);
    }

    @Override
    public Object box(long number) {
      return entries.apply(number);
    }
  }
}
