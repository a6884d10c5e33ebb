package io.polarj.sql.value.geometry;

import io.polarj.sql.error.SqlError;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.DoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryCollection;
import org.locationtech.jts.geom.Polygon;
import org.locationtech.jts.io.ParseException;
import org.locationtech.jts.io.WKTReader;
import org.locationtech.jts.util.AssertionFailedException;

/** MySQL's dialect of well-known text. */
public final class Wkt {
  /** Syntax that JTS accepts and MySQL does not. */
  private static final Pattern EXTENSIONS = Pattern.compile("Z|M\\b|LINEARRING|#");

  private Wkt() {}

  public static Geometry parse(String written, String function) {
    String text =
        written
            .strip()
            .toUpperCase(Locale.ROOT)
            .replace("GEOMCOLLECTION", "GEOMETRYCOLLECTION")
            .replaceAll("COLLECTION\\s*+\\(\\s*+\\)", "COLLECTION EMPTY");
    if (EXTENSIONS.matcher(text).find() || !isOneGeometry(text)) {
      throw SqlError.GIS_INVALID_DATA.with(function);
    }
    WKTReader reader = new WKTReader();
    reader.setIsOldJtsCoordinateSyntaxAllowed(false);
    try {
      // The round trip applies the same validation as to binary input.
      return Geometries.fromWkb(Geometries.toWkb(reader.read(text)), function);
    } catch (ParseException | IllegalArgumentException | AssertionFailedException e) {
      throw Geometries.invalid(function, e);
    }
  }

  /** JTS ignores text after the geometry, and does not limit nesting. */
  private static boolean isOneGeometry(String text) {
    int depth = 0;
    for (int i = 0; i < text.length() && depth <= WkbCheck.MAX_DEPTH; i++) {
      if (text.charAt(i) == '(') {
        depth++;
      } else if (text.charAt(i) == ')' && --depth == 0) {
        return i == text.length() - 1;
      }
    }
    return text.matches("GEOMETRYCOLLECTION\\s++EMPTY");
  }

  /** The writer of JTS differs from MySQL in spacing and in the notation of numbers. */
  public static String format(Geometry geometry, DoubleFunction<String> numbers) {
    return geometry.getGeometryType().toUpperCase(Locale.ROOT)
        + (geometry.getNumGeometries() == 0 ? " EMPTY" : body(geometry, numbers));
  }

  private static String body(Geometry geometry, DoubleFunction<String> numbers) {
    Stream<String> parts =
        switch (geometry) {
          case Polygon polygon ->
              Stream.concat(
                      Stream.of(polygon.getExteriorRing()),
                      IntStream.range(0, polygon.getNumInteriorRing())
                          .mapToObj(polygon::getInteriorRingN))
                  .map(ring -> body(ring, numbers));
          case GeometryCollection collection -> {
            boolean mixed = Geometries.type(collection) == GeometryType.GEOMCOLLECTION;
            yield IntStream.range(0, collection.getNumGeometries())
                .mapToObj(collection::getGeometryN)
                .map(member -> mixed ? format(member, numbers) : body(member, numbers));
          }
          default ->
              Arrays.stream(geometry.getCoordinates())
                  .map(point -> numbers.apply(point.x) + " " + numbers.apply(point.y));
        };
    return parts.collect(Collectors.joining(",", "(", ")"));
  }
}
