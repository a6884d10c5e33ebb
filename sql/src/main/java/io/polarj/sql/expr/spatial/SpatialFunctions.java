package io.polarj.sql.expr.spatial;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.function.CallCompiler;
import io.polarj.sql.expr.function.FunctionDef;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.GeometryType;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.TopologyException;
import org.locationtech.jts.util.AssertionFailedException;

/** Registers the spatial functions. */
@NullMarked
public final class SpatialFunctions {
  static final ColumnType GEOMETRY = GeometryType.GEOMETRY.columnType();
  static final List<Coercion> ONE = List.of(Coercion.BYTES);
  static final List<Coercion> TWO = List.of(Coercion.BYTES, Coercion.BYTES);

  /** Computes a result from arguments that are not NULL. */
  interface Body {
    @Nullable Object apply(SpatialCall call);
  }

  private SpatialFunctions() {}

  public static void register() {
    FormatFunctions.register();
    AccessorFunctions.register();
    PredicateFunctions.register();
    MeasureFunctions.register();
    ConstructorFunctions.register();
    OperatorFunctions.register();
    BufferFunctions.register();
    GeoJsonFunctions.register();
    GeohashFunctions.register();
  }

  static void define(String name, ColumnType type, List<Coercion> parameters, Body body) {
    define(name, FunctionRegistry.always(type), parameters.size(), parameters, body);
  }

  /** The parameters after the first {@code required} are optional. */
  static void define(
      String name, FunctionDef.TypeRule type, int required, List<Coercion> parameters, Body body) {
    FunctionRegistry.strict(
        name, required, parameters.size(), type, compiler(name, parameters, body));
  }

  @SuppressWarnings("NullAway") // An implementation returns null for NULL.
  static CallCompiler compiler(String name, List<Coercion> parameters, Body body) {
    String function = name.toLowerCase(Locale.ROOT);
    return (rex, operands) -> {
      Object site = new Object();
      return CallCompiler.of(
              parameters,
              (arguments, context) ->
                  evaluate(body, new SpatialCall(function, arguments, site, context)))
          .compile(rex, operands);
    };
  }

  private static @Nullable Object evaluate(Body body, SpatialCall call) {
    try {
      return body.apply(call);
    } catch (TopologyException | IllegalArgumentException | AssertionFailedException e) {
      // This is how JTS reports a geometry that is not valid.
      throw Geometries.invalid(call.function(), e);
    } finally {
      call.release();
    }
  }
}
