package io.polarj.sql.value.geometry.srs;

import io.polarj.sql.value.geometry.srs.EpsgTables.Row;
import io.polarj.sql.value.geometry.srs.EpsgTables.Table;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The Helmert transformations from geographic systems to WGS 84. Thread-safe. */
@NullMarked
final class DatumShifts {
  private static final int TRANSLATION = 9603;
  private static final int POSITION_VECTOR = 9606;
  private static final int COORDINATE_FRAME = 9607;
  private static final int FIRST_PARAMETER = 8605;
  private static final int WGS_84_DATUM = 6326;

  /** The seven values of a TOWGS84 clause: metres, arc seconds and parts per million. */
  record Shift(List<Double> values) {
    static final Shift NONE = new Shift(Collections.nCopies(7, 0.0));
  }

  private static final Map<Integer, Set<Shift>> BY_SRID =
      EpsgTables.rows(Table.OPERATION)
          .filter(DatumShifts::isShift)
          .collect(
              Collectors.groupingBy(
                  operation -> operation.code("source"),
                  Collectors.mapping(DatumShifts::shift, Collectors.toSet())));

  private DatumShifts() {}

  /** Older datums have several shifts, each fitted to another region. */
  static Set<Shift> of(EpsgSystem system) {
    return isWgs84(system)
        ? Set.of(Shift.NONE)
        : BY_SRID.getOrDefault(system.base().srid(), Set.of());
  }

  static boolean isWgs84(EpsgSystem system) {
    return system.datum().code("code") == WGS_84_DATUM;
  }

  private static boolean isShift(Row operation) {
    return !operation.deprecated()
        && operation.text("target").equals("4326")
        && operation.has("method")
        && Set.of(TRANSLATION, POSITION_VECTOR, COORDINATE_FRAME)
            .contains(operation.code("method"));
  }

  private static Shift shift(Row operation) {
    int sense = operation.code("method") == COORDINATE_FRAME ? -1 : 1;
    List<Double> values = new ArrayList<>(Shift.NONE.values);
    for (Row parameter : EpsgTables.rows(Table.VALUE, operation.code("code"))) {
      int i = parameter.code("parameter") - FIRST_PARAMETER;
      double value = Units.standard(parameter, "value") * (i < 3 ? 1 : i < 6 ? sense * 3600 : 1e6);
      values.set(i, new BigDecimal(value, new MathContext(13)).doubleValue());
    }
    return new Shift(List.copyOf(values));
  }
}
