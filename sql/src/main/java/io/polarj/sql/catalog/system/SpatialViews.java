package io.polarj.sql.catalog.system;

import io.polarj.sql.value.geometry.srs.EpsgSystem;
import io.polarj.sql.value.geometry.srs.ReferenceSystems;
import io.polarj.sql.value.geometry.srs.Units;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The tables of information_schema that list reference systems and units. */
@NullMarked
final class SpatialViews {
  private SpatialViews() {}

  static List<VirtualTable> tables() {
    return List.of(
        VirtualTable.named("ST_SPATIAL_REFERENCE_SYSTEMS")
            .namedRows(_ ->
                Stream.concat(
                    Stream.of(Row.of("SRS_NAME", "").and("SRS_ID", 0L).and("DEFINITION", "")),
                    EpsgSystem.all().map(SpatialViews::system))),
        VirtualTable.named("ST_UNITS_OF_MEASURE")
            .namedRows(_ -> Units.lengths().stream().map(SpatialViews::unit)));
  }

  /** Null for a column without an SRID, or with an unknown one. */
  static @Nullable String systemName(@Nullable Long srid) {
    if (srid == null) {
      return null;
    }
    return ReferenceSystems.name(srid.intValue());
  }

  private static Row system(EpsgSystem system) {
    return Row.of("SRS_NAME", system.name())
        .and("SRS_ID", (long) system.srid())
        .and("ORGANIZATION", "EPSG")
        .and("ORGANIZATION_COORDSYS_ID", (long) system.srid())
        .and("DEFINITION", system.definition());
  }

  private static Row unit(Units.Length unit) {
    return Row.of("UNIT_NAME", unit.name())
        .and("UNIT_TYPE", "LINEAR")
        .and("CONVERSION_FACTOR", unit.metres())
        .and("DESCRIPTION", "");
  }
}
