package io.polarj.sql.value.geometry.srs;

import io.polarj.sql.error.SpatialError;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import net.sf.geographiclib.Geodesic;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds reference systems by SRID. SRIDs 0, 3857 and 4326 are built in, so that most servers never
 * load the EPSG dataset. Thread-safe.
 */
@NullMarked
public final class ReferenceSystems {
  public static final ReferenceSystem.Geographic WGS_84 =
      new ReferenceSystem.Geographic(4326, true, 180, Geodesic.WGS84);
  private static final ReferenceSystem UNITLESS = new ReferenceSystem.Unitless();
  private static final ReferenceSystem WEB_MERCATOR = new ReferenceSystem.Projected(3857, 1);
  private static final Map<Integer, ReferenceSystem> LOADED = new ConcurrentHashMap<>();

  private ReferenceSystems() {}

  public static @Nullable ReferenceSystem find(int srid) {
    return switch (srid) {
      case 0 -> UNITLESS;
      case 3857 -> WEB_MERCATOR;
      case 4326 -> WGS_84;
      default ->
          LOADED.computeIfAbsent(
              srid, _ -> EpsgSystem.find(srid).map(EpsgSystem::system).orElse(null));
    };
  }

  /** Null if the SRID is unknown. */
  public static @Nullable String name(int srid) {
    return switch (srid) {
      case 0 -> "";
      case 3857 -> "WGS 84 / Pseudo-Mercator";
      case 4326 -> "WGS 84";
      default -> EpsgSystem.find(srid).map(EpsgSystem::name).orElse(null);
    };
  }

  /** Fails with error 3548 if the SRID is unknown. */
  public static ReferenceSystem get(int srid) {
    ReferenceSystem system = find(srid);
    if (system == null) {
      throw SpatialError.SRS_NOT_FOUND.with(Integer.toUnsignedLong(srid));
    }
    return system;
  }

  public static boolean isKnown(int srid) {
    return find(srid) != null;
  }

  public static boolean isGeographic(int srid) {
    return find(srid) instanceof ReferenceSystem.Geographic;
  }
}
