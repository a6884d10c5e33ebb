package io.polarj.sql.error;

import org.jspecify.annotations.NullMarked;

/** MySQL's errors of spatial functions and reference systems. */
@NullMarked
public enum SpatialError implements ErrorCode {
  DIFFERENT_SRIDS(
      3033,
      "HY000",
      "Binary geometry function %s given two geometries of different srids: %d and %d, which should have been identical."),
  INCORRECT_TYPE(3064, "HY000", "Incorrect type for argument %s in function %s."),
  GEOJSON_MISSING_MEMBER(
      3070, "HY000", "Invalid GeoJSON data provided to function %s: Missing required member '%s'"),
  GEOJSON_WRONG_TYPE(
      3071,
      "HY000",
      "Invalid GeoJSON data provided to function %s: Member '%s' must be of type '%s'"),
  GEOJSON_INVALID(3072, "HY000", "Invalid GeoJSON data provided to function %s"),
  GEOJSON_DIMENSIONS(
      3073,
      "HY000",
      "Unsupported number of coordinate dimensions in function %s: Found %d, expected 2"),
  TOO_MANY_POINTS(
      3134,
      "HY000",
      "Parameter %s exceeds the maximum number of points in a geometry (%d) in function %s."),
  SRS_NOT_FOUND_WARNING(3519, "01000", "There's no spatial reference system with SRID %d."),
  SRS_NOT_FOUND(3548, "SR001", "There's no spatial reference system with SRID %d."),
  DATASET_NOT_FOUND(
      3548,
      "SR001",
      "The EPSG dataset is not installed, so only SRIDs 0, 3857 and 4326 exist, without units or transformations. Restore the sis-epsg jar in the directory lib, and restart the node."),
  OPTION_KEY(3558, "22023", "Invalid option key '%s' in function %s."),
  OPTION_VALUE(3559, "22023", "Invalid value '%s' for option '%s' in function '%s'."),
  OPTION_PAIR(3560, "22023", "The string '%s' is not a valid key = value pair in function %s."),
  OPTIONS_START(
      3561, "22023", "The options argument in function %s starts with the invalid character '%c'."),
  OPTIONS_END(
      3562, "22023", "The options argument in function %s ends with the invalid character '%c'."),
  OPTION_DUPLICATE(3564, "22023", "Duplicate option key '%s' in funtion '%s'."),
  SRS_NOT_FOUND_AXIS_ORDER(
      3565,
      "01000",
      "There's no spatial reference system with SRID %d. The axis order is unknown."),
  LONGITUDE_OUT_OF_RANGE(
      3616, "22S02", "Longitude %f is out of range in function %s. It must be within (%f, %f]."),
  LATITUDE_OUT_OF_RANGE(
      3617, "22S03", "Latitude %f is out of range in function %s. It must be within [%f, %f]."),
  NOT_IMPLEMENTED_FOR_GEOGRAPHIC(
      3618, "22S00", "%s(%s) has not been implemented for geographic spatial reference systems."),
  GEOJSON_NESTED_CRS(
      3672,
      "HY000",
      "Invalid GeoJSON data provided to function %s: Member 'crs' must be specified in the top level object."),
  ONLY_SRID_0_AND_4326(3682, "22S00", "Function %s is only defined for SRID 0 and SRID 4326."),
  NOT_IMPLEMENTED_FOR_CARTESIAN(
      3704, "22S00", "%s(%s) has not been implemented for Cartesian spatial reference systems."),
  NOT_IMPLEMENTED_FOR_PROJECTED(
      3705, "22S00", "%s(%s) has not been implemented for projected spatial reference systems."),
  NONPOSITIVE_RADIUS(
      3706, "22003", "Invalid radius provided to function %s: Radius must be greater than zero."),
  PARAMETER_LONGITUDE(
      3731,
      "22S02",
      "A parameter of function %s contains a geometry with longitude %f, which is out of range. It must be within (%f, %f]."),
  PARAMETER_LATITUDE(
      3732,
      "22S03",
      "A parameter of function %s contains a geometry with latitude %f, which is out of range. It must be within [%f, %f]."),
  TRANSFORM_SOURCE(3741, "22S00", "Transformation from SRID %d is not supported."),
  TRANSFORM_TARGET(3742, "22S00", "Transformation to SRID %d is not supported."),
  TRANSFORM_SOURCE_SHIFT(
      3743,
      "22S00",
      "Transformation from SRID %d is not supported. The spatial reference system has no TOWGS84 clause."),
  TRANSFORM_TARGET_SHIFT(
      3744,
      "22S00",
      "Transformation to SRID %d is not supported. The spatial reference system has no TOWGS84 clause."),
  NO_LENGTH_UNIT(
      3882,
      "SU001",
      "The geometry passed to function %s is in SRID 0, which doesn't specify a length unit. Can't convert to '%s'."),
  UNIT_NOT_FOUND(3902, "SU001", "There's no unit of measure named '%s'."),
  INVALID_CAST(4032, "22S01", "Invalid cast from %s to %s."),
  INVALID_CAST_DIRECTION(
      4033, "22S04", "Invalid cast from %s to %s. A polygon ring is in the wrong direction."),
  DIFFERENT_SRIDS_IN_GROUP(
      4034,
      "22S05",
      "Arguments to function %s contains geometries with different SRIDs: %d and %d. All geometries must have the same SRID.");

  @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
  private final Definition definition;

  SpatialError(int code, String sqlState, String pattern) {
    definition = new Definition(code, sqlState, pattern);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
