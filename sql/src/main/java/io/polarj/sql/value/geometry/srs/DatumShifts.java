package io.polarj.sql.value.geometry.srs;

import io.polarj.sql.value.geometry.srs.EpsgTables.Row;
import io.polarj.sql.value.geometry.srs.EpsgTables.Table;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The Helmert transformations from geographic systems to WGS 84. EPSG defines several for an older
 * datum, each fitted to another region. The one that MySQL uses applies everywhere, so that both
 * compute the same coordinates. Thread-safe.
 */
@NullMarked
final class DatumShifts {
  private static final int TRANSLATION = 9603;
  private static final int POSITION_VECTOR = 9606;
  private static final int COORDINATE_FRAME = 9607;

  /** A rotation about a local point. MySQL ignores that point, and rotates about the geocentre. */
  private static final int MOLODENSKY_BADEKAS = 9636;

  private static final int FIRST_PARAMETER = 8605;
  private static final int WGS_84_DATUM = 6326;

  /** The seven values of a TOWGS84 clause: metres, arc seconds and parts per million. */
  record Shift(List<Double> values) {
    static final Shift NONE = new Shift(Collections.nCopies(7, 0.0));
  }

  private static final Map<Integer, Shift> BY_SRID = load();

  private DatumShifts() {}

  /** Null if the system's datum cannot be converted. */
  static @Nullable Shift of(EpsgSystem system) {
    return isWgs84(system) ? Shift.NONE : BY_SRID.get(system.base().srid());
  }

  private static Map<Integer, Shift> load() {
    Map<Integer, Shift> shifts = new HashMap<>();
    EpsgTables.rows(Table.OPERATION)
        .filter(DatumShifts::isShift)
        .collect(
            Collectors.groupingBy(
                operation -> operation.code("source"),
                Collectors.mapping(DatumShifts::shift, Collectors.toSet())))
        .forEach((srid, candidates) -> {
          if (candidates.size() == 1) {
            shifts.put(srid, candidates.iterator().next());
          }
        });
    Properties chosen = new Properties();
    try (InputStream in = DatumShifts.class.getResourceAsStream("datum-shifts.properties")) {
      chosen.load(in);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the table of datum shifts", e);
    }
    for (String srid : chosen.stringPropertyNames()) {
      int code = Integer.parseInt(chosen.getProperty(srid));
      shifts.put(Integer.valueOf(srid), shift(EpsgTables.rows(Table.OPERATION, code).getFirst()));
    }
    return shifts;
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
    int method = operation.code("method");
    int sense = method == COORDINATE_FRAME || method == MOLODENSKY_BADEKAS ? -1 : 1;
    List<Double> values = new ArrayList<>(Shift.NONE.values);
    for (Row parameter : EpsgTables.rows(Table.VALUE, operation.code("code"))) {
      int i = parameter.code("parameter") - FIRST_PARAMETER;
      if (i < values.size()) {
        double value =
            Units.standard(parameter, "value") * (i < 3 ? 1 : i < 6 ? sense * 3600 : 1e6);
        values.set(i, new BigDecimal(value, new MathContext(13)).doubleValue());
      }
    }
    return new Shift(List.copyOf(values));
  }
}
