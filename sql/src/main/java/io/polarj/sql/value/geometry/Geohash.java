package io.polarj.sql.value.geometry;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Coordinate;

/** Geohashes: each character halves the longitude and the latitude in turn, five times in all. */
@NullMarked
public final class Geohash {
  private static final String DIGITS = "0123456789bcdefghjkmnpqrstuvwxyz";
  private static final int BITS = 5;
  private static final int MAX_DECIMALS = 15;

  /** The bounds of the longitude, then those of the latitude. */
  private final double[] low = {-180, -90};

  private final double[] high = {180, 90};
  private int axis;

  private Geohash() {}

  /** As in MySQL, the hash ends early if the centre of its cell is exactly the point. */
  public static String encode(double longitude, double latitude, int maxLength) {
    Geohash cell = new Geohash();
    StringBuilder hash = new StringBuilder();
    do {
      int digit = 0;
      for (int i = 0; i < BITS; i++) {
        boolean upper = (cell.axis == 0 ? longitude : latitude) >= cell.centre(cell.axis);
        digit = digit << 1 | (upper ? 1 : 0);
        cell.halve(upper);
      }
      hash.append(DIGITS.charAt(digit));
    } while (hash.length() < maxLength
        && (cell.centre(0) != longitude || cell.centre(1) != latitude));
    return hash.toString();
  }

  /** The centre of the cell, with no more decimals than its size warrants. Null if malformed. */
  public static @Nullable Coordinate decode(String hash) {
    Geohash cell = new Geohash();
    for (int i = 0; i < hash.length(); i++) {
      int digit = DIGITS.indexOf(Character.toLowerCase(hash.charAt(i)));
      if (digit < 0) {
        return null;
      }
      for (int bit = BITS - 1; bit >= 0; bit--) {
        cell.halve((digit >> bit & 1) == 1);
      }
    }
    return hash.isEmpty() ? null : new Coordinate(cell.rounded(0), cell.rounded(1));
  }

  private double centre(int index) {
    return (low[index] + high[index]) / 2;
  }

  private void halve(boolean upper) {
    (upper ? low : high)[axis] = centre(axis);
    axis = 1 - axis;
  }

  private double rounded(int index) {
    int decimals = 0;
    for (double size = high[index] - low[index];
        size <= 0.1 && decimals <= MAX_DECIMALS;
        size *= 10) {
      decimals++;
    }
    for (; decimals <= MAX_DECIMALS; decimals++) {
      double scale = Math.pow(10, decimals);
      double value = Math.rint(centre(index) * scale) / scale;
      if (low[index] <= value && value <= high[index]) {
        return value + 0.0; // Not negative zero.
      }
    }
    return centre(index);
  }
}
