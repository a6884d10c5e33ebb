package io.polarj.sql.value.geometry.srs;

import io.polarj.sql.value.geometry.srs.EpsgTables.Row;
import io.polarj.sql.value.geometry.srs.EpsgTables.Table;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import net.sf.geographiclib.Geodesic;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A two-dimensional geographic or projected system of the EPSG dataset. Thread-safe. */
@NullMarked
public final class EpsgSystem {
  private static final String GEOGRAPHIC = "geographic 2D";

  private static final Map<Integer, EpsgSystem> USED = new ConcurrentHashMap<>();

  private final Row row;

  /** Kept once it is built, because clients search the table of all definitions repeatedly. */
  private volatile @Nullable String definition;

  private EpsgSystem(Row row) {
    this.row = row;
  }

  private static EpsgSystem of(Row row) {
    return USED.computeIfAbsent(row.code("code"), _ -> new EpsgSystem(row));
  }

  public static Optional<EpsgSystem> find(int srid) {
    return usable(EpsgTables.rows(Table.SYSTEM, srid).stream()).findAny();
  }

  public static Stream<EpsgSystem> all() {
    return usable(EpsgTables.rows(Table.SYSTEM));
  }

  private static Stream<EpsgSystem> usable(Stream<Row> rows) {
    return rows.map(EpsgSystem::of).filter(EpsgSystem::isUsable);
  }

  /** Deprecated systems are included, because stored data outlives a revision of the dataset. */
  private boolean isUsable() {
    if (isGeographic()) {
      return Set.of(Units.DEGREE, Units.GRAD).contains(unit().code("code"));
    }
    return row.text("kind").equals("projected") && axes().size() == 2 && base().isUsable();
  }

  public int srid() {
    return row.code("code");
  }

  public String name() {
    return row.text("name");
  }

  /** The definition in well-known text, version 1. */
  public String definition() {
    String text = definition;
    if (text == null) {
      text = SystemText.of(this);
      definition = text;
    }
    return text;
  }

  ReferenceSystem system() {
    if (!isGeographic()) {
      return new ReferenceSystem.Projected(srid(), Units.factor(unit()));
    }
    double inverse = inverseFlattening();
    return new ReferenceSystem.Geographic(
        srid(),
        axes().getFirst().text("direction").equals("north"),
        unit().code("code") == Units.GRAD ? 200 : 180,
        new Geodesic(semiMajorAxis(), inverse == 0 ? 0 : 1 / inverse));
  }

  boolean isGeographic() {
    return row.text("kind").equals(GEOGRAPHIC);
  }

  /** The geographic system that a projection starts from, or this one. */
  EpsgSystem base() {
    return isGeographic() ? this : of(row.get("base", Table.SYSTEM));
  }

  /** In their order, if there are two. */
  List<Row> axes() {
    List<Row> axes = EpsgTables.rows(Table.AXIS, row.code("axes"));
    return axes.getFirst().code("order") == 1 ? axes : axes.reversed();
  }

  Row unit() {
    return axes().getFirst().get("unit", Table.UNIT);
  }

  Row datum() {
    Row system = row;
    while (!system.has("datum")) {
      system = system.get("base", Table.SYSTEM);
    }
    return system.get("datum", Table.DATUM);
  }

  Row ellipsoid() {
    return datum().get("ellipsoid", Table.ELLIPSOID);
  }

  /** In metres. */
  double semiMajorAxis() {
    return Units.standard(ellipsoid(), "major");
  }

  /** In metres. */
  double semiMinorAxis() {
    double inverse = inverseFlattening();
    return inverse == 0 ? semiMajorAxis() : semiMajorAxis() - semiMajorAxis() / inverse;
  }

  /** Zero for a sphere. */
  double inverseFlattening() {
    Row ellipsoid = ellipsoid();
    if (ellipsoid.has("inverseFlattening")) {
      return ellipsoid.number("inverseFlattening");
    }
    double difference = ellipsoid.number("major") - ellipsoid.number("minor");
    return difference == 0 ? 0 : ellipsoid.number("major") / difference;
  }

  Row meridian() {
    return datum().get("meridian", Table.MERIDIAN);
  }

  /** The method of a projected system. */
  Row method() {
    return row.get("conversion", Table.OPERATION).get("method", Table.METHOD);
  }

  /** The values of a projected system's parameters. */
  List<Row> parameters() {
    return EpsgTables.rows(Table.VALUE, row.code("conversion"));
  }
}
