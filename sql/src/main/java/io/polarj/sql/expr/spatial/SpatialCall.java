package io.polarj.sql.expr.spatial;

import io.polarj.sql.error.SpatialError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Values;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.spill.StatementMemory;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.geometry.analysis.Budget;
import io.polarj.sql.value.geometry.analysis.Shape;
import io.polarj.sql.value.geometry.analysis.Space;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import io.polarj.sql.value.geometry.srs.ReferenceSystems;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Geometry;

/** One evaluation of a spatial function: its arguments, none of them NULL, and its budget. */
@NullMarked
final class SpatialCall {
  /** Bounds the objects of a decoded geometry and of its text, per byte of WKB. */
  private static final int DECODED_FACTOR = 12;

  /** The same, with the indexes and graphs that an analysis builds. */
  private static final int ANALYZED_FACTOR = 32;

  /** Smaller amounts are not counted. */
  private static final int MIN_COUNTED_BYTES = 64 << 10;

  /** The latest shapes at a call site, so that a constant is decoded and indexed only once. */
  private static final class RecentShapes {
    final byte[][] values = new byte[2][];
    final Shape[] shapes = new Shape[2];
    final Allocation[] allocations = new Allocation[2];
    @Nullable StatementMemory memory;
  }

  private final String function;
  private final Object[] arguments;
  private final Object site;
  private final EvalContext context;
  private final Budget budget;
  private @Nullable Allocation allocation;
  private long reservedBytes;

  SpatialCall(String function, Object[] arguments, Object site, EvalContext context) {
    this.function = function;
    this.arguments = arguments;
    this.site = site;
    this.context = context;
    budget = new Budget(context::checkInterrupted, this::reserve);
  }

  private void reserve(long bytes) {
    reservedBytes += bytes;
    if (reservedBytes >= MIN_COUNTED_BYTES) {
      if (allocation == null) {
        allocation = context.memory().allocate();
      }
      allocation.resize(reservedBytes);
    }
  }

  void release() {
    if (allocation != null) {
      allocation.close();
    }
  }

  /** The name for error messages. */
  String function() {
    return function;
  }

  /**
   * What this call site keeps for the statement. A function that uses it cannot use {@link #shape}.
   */
  <T> T state(Class<T> type, Supplier<T> initial) {
    return context.state(site, type, initial);
  }

  Budget budget() {
    return budget;
  }

  int count() {
    return arguments.length;
  }

  boolean has(int index) {
    return index < arguments.length;
  }

  /** An unconverted argument that must be a string. {@code name} is for the error. */
  String string(int index, String name) {
    if (!Values.isString(arguments[index])) {
      throw SpatialError.INCORRECT_TYPE.with(name, function);
    }
    return Values.toText(arguments[index]);
  }

  byte[] bytes(int index) {
    return (byte[]) arguments[index];
  }

  String text(int index) {
    return (String) arguments[index];
  }

  double number(int index) {
    return (Double) arguments[index];
  }

  long integer(int index) {
    return (Long) arguments[index];
  }

  /** The system that an SRID argument names. */
  ReferenceSystem system(int index) {
    if (integer(index) >>> Integer.SIZE != 0) {
      throw SqlError.DATA_OUT_OF_RANGE.with("SRID", function);
    }
    return ReferenceSystems.get((int) integer(index));
  }

  /** Counts the geometry that some WKB is about to become. */
  void expectDecoded(byte[] wkb) {
    budget.reserve((long) DECODED_FACTOR * wkb.length);
  }

  /** A geometry that the caller may change. Its SRID and coordinates are not checked. */
  Geometry geometry(int index) {
    expectDecoded(bytes(index));
    return Geometries.decode(bytes(index), function);
  }

  /** The first or second argument as a shape, which the caller must not change. */
  Shape shape(int index) {
    byte[] value = bytes(index);
    if (value.length <= Geometries.POINT_BYTES) {
      return checked(Geometries.decode(value, function));
    }
    RecentShapes recent = state(RecentShapes.class, RecentShapes::new);
    if (recent.memory != context.memory()) {
      recent.memory = context.memory();
      Arrays.fill(recent.values, null);
      Arrays.setAll(recent.allocations, _ -> context.memory().allocate());
    }
    if (!Arrays.equals(recent.values[index], value)) {
      long bytes = (long) ANALYZED_FACTOR * value.length;
      recent.allocations[index].resize(bytes);
      budget.steps(value.length / Double.BYTES);
      recent.shapes[index] = checked(Geometries.decode(value, function));
      recent.values[index] = value;
    }
    return recent.shapes[index];
  }

  /** The second argument, which must have the SRID of the first. */
  Shape secondShape(Shape first) {
    Shape second = shape(1);
    if (first.system().srid() != second.system().srid()) {
      throw SpatialError.DIFFERENT_SRIDS.with(
          function, first.system().srid(), second.system().srid());
    }
    return second;
  }

  Shape checked(Geometry geometry) {
    ReferenceSystem system = ReferenceSystems.get(geometry.getSRID());
    if (system instanceof ReferenceSystem.Geographic geographic) {
      geographic.checkArgument(geometry, function);
    }
    return new Shape(geometry, system);
  }

  Space space(Shape shape) {
    return Space.of(shape.system(), budget);
  }

  /** The value of a computed geometry. It is an error if a coordinate has overflowed. */
  byte[] result(Geometry geometry, ReferenceSystem system) {
    return Geometries.encodeChecked(geometry, system.srid(), function);
  }

  /** {@code form} describes the argument in the error. */
  void require(GeometryType type, Geometry geometry, String form) {
    if (!type.includes(Geometries.type(geometry))) {
      throw unexpected(geometry, form);
    }
  }

  SqlException unexpected(Geometry geometry, String form) {
    return SqlError.UNEXPECTED_GEOMETRY_TYPE.with(form, Geometries.type(geometry), function);
  }

  /** Constant folding has no session, and leaves a call that throws to the statement. */
  void warn(SpatialError warning, Object... values) {
    if (context.settings() == null) {
      throw warning.with(values);
    }
    context.session().warnings().warn(warning, values);
  }

  SqlException invalid() {
    return SqlError.GIS_INVALID_DATA.with(function);
  }

  SqlException wrongArguments() {
    return SqlError.WRONG_ARGUMENTS.with(function);
  }

  /** MySQL's error for types that it does not implement the function for. */
  SqlException notImplemented(Shape... shapes) {
    String types =
        Stream.of(shapes)
            .map(shape -> Geometries.type(shape.geometry()).name())
            .collect(Collectors.joining(", "));
    SpatialError error =
        switch (shapes[0].system()) {
          case ReferenceSystem.Unitless _ -> SpatialError.NOT_IMPLEMENTED_FOR_CARTESIAN;
          case ReferenceSystem.Projected _ -> SpatialError.NOT_IMPLEMENTED_FOR_PROJECTED;
          case ReferenceSystem.Geographic _ -> SpatialError.NOT_IMPLEMENTED_FOR_GEOGRAPHIC;
        };
    return error.with(function, types);
  }
}
