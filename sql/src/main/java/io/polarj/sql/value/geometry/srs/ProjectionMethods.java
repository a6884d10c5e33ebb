package io.polarj.sql.value.geometry.srs;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.value.geometry.srs.EpsgTables.Row;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.proj4j.CRSFactory;
import org.locationtech.proj4j.ProjCoordinate;
import org.locationtech.proj4j.proj.Projection;

/** Translates the projection methods and parameters of EPSG to those of Proj4J. */
@NullMarked
final class ProjectionMethods {
  private final EpsgSystem system;
  private final Map<String, Double> values = new TreeMap<>();

  private ProjectionMethods(EpsgSystem system) {
    this.system = system;
    values.put("a", system.semiMajorAxis());
    values.put("b", system.semiMinorAxis());
    for (Row parameter : system.parameters()) {
      String name = parameterName(parameter.code("parameter"));
      if (name != null) {
        values.put(name, Units.standard(parameter, "value"));
      }
    }
  }

  /** Fails with error 1235 for a method that is not supported. */
  static Projection of(EpsgSystem system) {
    return new ProjectionMethods(system).projection();
  }

  private Projection projection() {
    return switch (system.method().code("code")) {
      case 1024 -> with("b", value("a")).named("merc"); // Web Mercator
      case 1041, 9819 -> named("krovak");
      case 1051 -> { // Michigan's Lambert projection is from a larger ellipsoid.
        double scale = parameter(1038);
        yield with("a", value("a") * scale).with("b", value("b") * scale).named("lcc");
      }
      case 1052 -> new UrbanProjection(named("eqc"), parameter(1039));
      case 9801 -> with("lat_1", value("lat_0")).named("lcc");
      case 9802 -> named("lcc");
      case 9804 -> named("merc");
      case 9805 -> with("k_0", radiusOfParallel(value("lat_1"))).named("merc");
      case 9806 -> named("cass");
      case 9807, 9808 -> named("etmerc");
      case 9809 -> named("sterea");
      case 9810 -> with("lat_ts", value("lat_0")).named("stere");
      case 9811 -> named("nzmg");
      case 9812 -> named("omerc +no_uoff");
      case 9815 ->
          value("alpha") == 90
              ? with("lon_0", value("lonc")).named("somerc")
              : centredObliqueMercator();
      case 9818 -> new Polyconic(named("eqc"));
      case 9820 -> named("laea");
      case 9822 -> named("aea");
      case 9829 -> with("lat_0", Math.copySign(90, value("lat_ts"))).named("stere");
      case 9835 -> with("lat_ts", value("lat_1")).named("cea");
      default ->
          throw SqlError.NOT_SUPPORTED_YET.with(
              "ST_Transform with the projection " + system.method().text("name"));
    };
  }

  /** Proj4J misplaces the centre if the grid's angle differs from the azimuth. */
  private Projection centredObliqueMercator() {
    ProjCoordinate centre = new ProjCoordinate(value("lonc"), value("lat_0"));
    named("omerc +no_uoff").project(centre, centre);
    return with("x_0", 2 * value("x_0") - centre.x)
        .with("y_0", 2 * value("y_0") - centre.y)
        .named("omerc +no_uoff");
  }

  /** Null for the parameters that are constants in Proj4J, or that only one method reads. */
  private static @Nullable String parameterName(int code) {
    return switch (code) {
      case 8801, 8811, 8821 -> "lat_0";
      case 8802, 8822, 8833 -> "lon_0";
      case 8805, 8815, 8819 -> "k_0";
      case 8806, 8816, 8826 -> "x_0";
      case 8807, 8817, 8827 -> "y_0";
      case 8812 -> "lonc";
      case 8813 -> "alpha";
      case 8814 -> "gamma";
      case 8823 -> "lat_1";
      case 8824 -> "lat_2";
      case 8832 -> "lat_ts";
      default -> null;
    };
  }

  private double parameter(int code) {
    return system.parameters().stream()
        .filter(row -> row.code("parameter") == code)
        .mapToDouble(row -> Units.standard(row, "value"))
        .findAny()
        .orElseThrow();
  }

  /** As a fraction of the equator's radius. */
  private double radiusOfParallel(double latitude) {
    double tangent = Math.tan(Math.toRadians(latitude)) * value("b") / value("a");
    return 1 / Math.hypot(1, tangent);
  }

  private double value(String name) {
    return Objects.requireNonNull(values.get(name), name);
  }

  private ProjectionMethods with(String name, double value) {
    values.put(name, value);
    return this;
  }

  private Projection named(String method) {
    StringBuilder text = new StringBuilder("+proj=" + method);
    values.forEach((name, value) ->
        text.append(" +" + name + "=" + BigDecimal.valueOf(value).toPlainString()));
    return new CRSFactory().createFromParameters(null, text.toString()).getProjection();
  }
}
