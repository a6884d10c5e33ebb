package io.polarj.sql.value.geometry;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.geom.Point;
import org.locationtech.jts.geom.Polygon;

/**
 * Converts a geometry to GeoJSON, which has the longitude first.
 *
 * @param decimals coordinates are rounded to so many digits
 * @param withBoxes whether each geometry gets a "bbox" member
 */
@NullMarked
public record GeoJsonWriter(int decimals, boolean withBoxes) {
  public static final GeoJsonWriter EXACT = new GeoJsonWriter(Integer.MAX_VALUE, false);

  /** Bounds the geometry, its document and the document's text, per byte of WKB. */
  public static final int MEMORY_FACTOR = 32;

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  public ObjectNode write(Geometry geometry) {
    ObjectNode object = NODES.objectNode().put("type", geometry.getGeometryType());
    if (Geometries.type(geometry) == GeometryType.GEOMCOLLECTION) {
      ArrayNode members = object.putArray("geometries");
      Geometries.members(geometry).forEach(member -> members.add(write(member)));
    } else {
      object.set("coordinates", coordinates(geometry));
    }
    if (withBoxes && !geometry.isEmpty()) {
      Envelope box = geometry.getEnvelopeInternal();
      object.set("bbox", numbers(box.getMinX(), box.getMinY(), box.getMaxX(), box.getMaxY()));
    }
    return object;
  }

  private ArrayNode coordinates(Geometry geometry) {
    return switch (geometry) {
      case Point point -> numbers(point.getX(), point.getY());
      case LineString line -> path(line.getCoordinates());
      case Polygon polygon -> array(Geometries.paths(polygon).stream().map(this::path));
      default -> array(Geometries.members(geometry).stream().map(this::coordinates));
    };
  }

  private ArrayNode path(Coordinate[] vertices) {
    return array(Stream.of(vertices).map(vertex -> numbers(vertex.x, vertex.y)));
  }

  private static ArrayNode array(Stream<ArrayNode> elements) {
    return NODES.arrayNode().addAll(elements.toList());
  }

  private ArrayNode numbers(double... values) {
    ArrayNode array = NODES.arrayNode(values.length);
    double scale = Math.pow(10, decimals);
    for (double value : values) {
      array.add(Double.isFinite(value * scale) ? Math.rint(value * scale) / scale : value);
    }
    return array;
  }
}
