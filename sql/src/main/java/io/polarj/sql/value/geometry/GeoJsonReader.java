package io.polarj.sql.value.geometry;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.sql.error.SpatialError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.CoordinateArrays;
import org.locationtech.jts.geom.Geometry;

/** Reads one GeoJSON document by MySQL's rules. The JSON parser has limited its depth. */
@NullMarked
public final class GeoJsonReader {
  private static final Pattern EPSG_NAME =
      Pattern.compile("(?i)(?:EPSG:|urn:ogc:def:crs:EPSG::)(\\d{1,10})");
  private static final String CRS84_NAME = "urn:ogc:def:crs:OGC:1.3:CRS84";
  private static final long DEFAULT_SRID = 4326;

  private final String function;
  private final boolean dropsDimensions;
  private final boolean readsCrs;
  private long srid = DEFAULT_SRID;

  /**
   * @param dropsDimensions whether a position can have more than two numbers
   * @param readsCrs false if the caller knows the SRID
   */
  public GeoJsonReader(String function, boolean dropsDimensions, boolean readsCrs) {
    this.function = function;
    this.dropsDimensions = dropsDimensions;
    this.readsCrs = readsCrs;
  }

  /** Returns null for JSON's null, and for a feature without a geometry. */
  public @Nullable Geometry read(JsonNode document) {
    if (document.isNull()) {
      return null;
    }
    require(document.isObject());
    srid = crs(document);
    return object(document);
  }

  /** The SRID that the document has named, or 4326. */
  public long srid() {
    return srid;
  }

  private long crs(JsonNode object) {
    JsonNode crs = readsCrs ? find(object, "crs") : null;
    if (crs == null || crs.isNull()) {
      return srid;
    }
    member(object, "crs", JsonNode::isObject, "object");
    require(text(crs, "type").equalsIgnoreCase("name"));
    String name = text(member(crs, "properties", JsonNode::isObject, "object"), "name");
    if (name.equalsIgnoreCase(CRS84_NAME)) {
      return DEFAULT_SRID;
    }
    Matcher code = EPSG_NAME.matcher(name);
    require(code.matches() && Long.parseLong(code.group(1)) >>> Integer.SIZE == 0);
    return Long.parseLong(code.group(1));
  }

  private @Nullable Geometry object(JsonNode object) {
    if (crs(object) != srid) {
      throw SpatialError.GEOJSON_NESTED_CRS.with(function);
    }
    return switch (text(object, "type")) {
      case "Point" -> point(coordinates(object));
      case "LineString" -> line(coordinates(object));
      case "Polygon" -> polygon(coordinates(object));
      case "MultiPoint" -> multi(GeometryType.MULTIPOINT, object, this::point);
      case "MultiLineString" -> multi(GeometryType.MULTILINESTRING, object, this::line);
      case "MultiPolygon" -> multi(GeometryType.MULTIPOLYGON, object, this::polygon);
      case "GeometryCollection" -> collection(object, "geometries");
      case "FeatureCollection" -> collection(object, "features");
      case "Feature" -> {
        Predicate<JsonNode> optional = node -> node.isObject() || node.isNull();
        JsonNode geometry = member(object, "geometry", optional, "object");
        member(object, "properties", optional, "object");
        yield geometry.isNull() ? null : object(geometry);
      }
      default -> throw SpatialError.GEOJSON_INVALID.with(function);
    };
  }

  private Geometry collection(JsonNode object, String name) {
    List<Geometry> members = new ArrayList<>();
    for (JsonNode element : member(object, name, JsonNode::isArray, "array")) {
      if (!element.isObject()) {
        throw SpatialError.GEOJSON_WRONG_TYPE.with(function, "geometries", "object array");
      }
      Optional.ofNullable(object(element)).ifPresent(members::add);
    }
    return Geometries.collection(GeometryType.GEOMCOLLECTION, members);
  }

  private Geometry multi(GeometryType type, JsonNode object, Function<JsonNode, Geometry> part) {
    return Geometries.collection(type, list(coordinates(object), 1, part));
  }

  private Geometry point(JsonNode array) {
    return Geometries.FACTORY.createPoint(position(array));
  }

  private Geometry line(JsonNode array) {
    return Geometries.FACTORY.createLineString(path(array, 2));
  }

  private Geometry polygon(JsonNode array) {
    List<Coordinate[]> rings = list(array, 1, ring -> path(ring, 4));
    require(rings.stream().allMatch(CoordinateArrays::isRing));
    return Geometries.polygon(rings);
  }

  private Coordinate[] path(JsonNode array, int minCount) {
    return list(array, minCount, this::position).toArray(Coordinate[]::new);
  }

  private <T> List<T> list(JsonNode array, int minCount, Function<JsonNode, T> element) {
    require(array.size() >= minCount);
    List<T> elements = new ArrayList<>(array.size());
    for (JsonNode node : array) {
      require(node.isArray());
      elements.add(element.apply(node));
    }
    return elements;
  }

  private Coordinate position(JsonNode array) {
    require(array.size() >= 2);
    if (array.size() > 2 && !dropsDimensions) {
      throw SpatialError.GEOJSON_DIMENSIONS.with(function, array.size());
    }
    for (JsonNode number : array) {
      if (!number.isNumber()) {
        throw SpatialError.GEOJSON_WRONG_TYPE.with(function, "array coordinate", "number");
      }
    }
    return new Coordinate(array.get(0).doubleValue(), array.get(1).doubleValue());
  }

  private JsonNode coordinates(JsonNode object) {
    return member(object, "coordinates", JsonNode::isArray, "array");
  }

  private String text(JsonNode object, String name) {
    return member(object, name, JsonNode::isTextual, "string").textValue();
  }

  private JsonNode member(JsonNode object, String name, Predicate<JsonNode> fits, String type) {
    JsonNode member = find(object, name);
    if (member == null) {
      throw SpatialError.GEOJSON_MISSING_MEMBER.with(function, name);
    }
    if (!fits.test(member)) {
      throw SpatialError.GEOJSON_WRONG_TYPE.with(function, name, type);
    }
    return member;
  }

  private static @Nullable JsonNode find(JsonNode object, String name) {
    return object.properties().stream()
        .filter(member -> member.getKey().equalsIgnoreCase(name))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(null);
  }

  private void require(boolean condition) {
    if (!condition) {
      throw SpatialError.GEOJSON_INVALID.with(function);
    }
  }
}
