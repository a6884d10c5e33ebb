package io.polarj.engine.codec.spatial;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.codec.KeyCodec;
import io.polarj.engine.schema.CellGrid;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.IndexOptions;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys of SPATIAL indexes are a stored format, and a search finds all that it must. */
@NullMarked
class CellKeysTest {
  /** A point, a line, or an empty collection if there are no coordinates. */
  private static byte[] shape(double... coordinates) {
    boolean point = coordinates.length == 2;
    ByteBuffer out = ByteBuffer.allocate((point ? 9 : 13) + 8 * coordinates.length);
    out.order(ByteOrder.LITTLE_ENDIAN).putInt(0).put((byte) 1);
    out.putInt(point ? 1 : coordinates.length == 0 ? 7 : 2);
    if (!point) {
      out.putInt(coordinates.length / 2);
    }
    Arrays.stream(coordinates).forEach(out::putDouble);
    return out.array();
  }

  private static List<byte[]> entries(CellGrid grid, byte[] value) {
    IndexOptions options = IndexOptions.DEFAULT.withKind(IndexKind.SPATIAL).withGrid(grid);
    IndexDef index = new IndexDef(3, "g", false, false, List.of(new IndexColumn(1, 0)), options);
    TableDef table =
        new TableDef(
            1,
            1,
            "s",
            "t",
            List.of(
                ColumnDef.of("id", ColumnType.of(TypeKind.TINYINT), false),
                ColumnDef.of("g", ColumnType.of(TypeKind.GEOMETRY), false)),
            List.of(new IndexDef(2, "PRIMARY", true, true, List.of(new IndexColumn(0, 0))), index),
            Map.of());
    return new KeyCodec(table, index).entries(column -> column == 0 ? (Object) 7L : value, 0);
  }

  /** Never change these bytes: existing indexes hold them. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      emptyValue = "",
      textBlock =
          """
          NONE    | 1 1             | ''
          PLANE   | ''              | 7ffffffffffffffe87
          PLANE   | 0 -0.0          | 800000000000000087
          PLANE   | 1 1             | 8ff800000000000187
          PLANE   | -1e300 1e300    | dfdfffffffffffff87
          PLANE   | -1 -1 1 0.5     | 800000000000007f87 a00000000000007f87 c00000000000007f87 e00000000000007f87
          PLANE   | 5 5 6.5 5.5     | 9039c0000000000087 903cc0000000000087
          DEGREES | 13.4 52.5       | 908b64d05050505187
          DEGREES | 10 90           | 7fffffffffffffff87
          DEGREES | 181 0           | 7fffffffffffffff87
          DEGREES | 179 -17 -179 -16 | b0d161500000000087 b0d161700000000087 b0d164100000000087 b0d164300000000087 f0d161500000000087 f0d161700000000087 f0d164100000000087 f0d164300000000087
          DEGREES | -70 40 0 50     | 908c00000000000087 d08c00000000000087 d09c00000000000087 d0b300000000000087
          DEGREES | -100 80 80 80   | 800000000000008587 90d400000000000087 c00000000000008587 d0d400000000000087
          GRADS   | 190 -95         | b0d333680000000187
          """)
  void entriesHaveTheRecordedBytes(CellGrid grid, String coordinates, String expected) {
    double[] numbers =
        Stream.of(coordinates.split(" ", -1))
            .filter(number -> !number.isEmpty())
            .mapToDouble(Double::parseDouble)
            .toArray();
    assertThat(
            entries(grid, shape(numbers)).stream()
                .map(HexFormat.of()::formatHex)
                .collect(Collectors.joining(" ")))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"PLANE, 4005000371", "DEGREES, 3160980440", "GRADS, 2991179752"})
  void manyEntriesHaveTheRecordedChecksum(CellGrid grid, long expected) {
    Random random = new Random(1);
    CRC32C checksum = new CRC32C();
    for (int i = 0; i < 3000; i++) {
      double x = 360 * random.nextDouble() - 180;
      double y = 180 * random.nextDouble() - 90;
      double size = Math.scalb(360.0, -random.nextInt(12));
      double otherX = Math.IEEEremainder(x + size * random.nextDouble(), 360);
      double otherY = Math.min(90, y + size * random.nextDouble() / 8);
      entries(grid, shape(x, y, otherX, otherY)).forEach(checksum::update);
    }
    assertThat(checksum.getValue()).isEqualTo(expected);
  }

  private static boolean finds(byte[] query, byte[] stored, boolean onlyPoints, int maxCells) {
    CellSearch search = new CellSearch(onlyPoints, maxCells);
    search.add(Envelope.of(query, CellGrid.PLANE).grown(0));
    List<KeyRange> ranges = search.ranges();
    return Arrays.stream(CellKeys.of(stored, CellGrid.PLANE))
        .anyMatch(key ->
            ranges.stream()
                .anyMatch(range -> (Long) range.low()[0] <= key && key <= (Long) range.high()[0]));
  }

  /** Small multiples of powers of two lie on the borders of cells. */
  private static double number(Random random, int exponent) {
    double digits = random.nextBoolean() ? random.nextInt(-4, 5) : random.nextDouble(-4, 4);
    return Math.scalb(digits, exponent - (random.nextBoolean() ? 0 : random.nextInt(40)));
  }

  private static byte[] boxAround(double x, double y, Random random, int exponent) {
    int size = exponent - random.nextInt(-3, 35);
    return shape(
        x - Math.abs(number(random, size)),
        y - Math.abs(number(random, size)),
        x + Math.abs(number(random, size)),
        y + Math.abs(number(random, size)));
  }

  @Test
  void boxesWithACommonPointFindEachOtherAtEveryScale() {
    long seed = Long.getLong("polarj.seed", 1);
    Random random = new Random(seed);
    for (int i = 0; i < 20_000; i++) {
      int exponent = random.nextBoolean() ? random.nextInt(-150, 150) : random.nextInt(-1074, 1015);
      double x = number(random, exponent);
      double y = number(random, exponent);
      byte[] query = random.nextInt(4) == 0 ? shape(x, y) : boxAround(x, y, random, exponent);
      boolean point = random.nextBoolean();
      byte[] stored = point ? shape(x, y) : boxAround(x, y, random, exponent);
      assertThat(CellKeys.of(stored, CellGrid.PLANE)).hasSizeBetween(1, point ? 1 : 4);
      assertThat(finds(query, stored, point, random.nextInt(4, 40)))
          .as("seed %d, case %d", seed, i)
          .isTrue();
    }
  }

  @Test
  void searchExcludesDistantShapesAtEveryScaleAndAcrossTheAxes() {
    for (double unit = 1e-20; unit < 1e20; unit *= 7) {
      byte[] query = shape(-unit, 5000 * unit, unit, 5002 * unit);
      assertThat(finds(query, shape(0, 5005 * unit), true, 16)).isFalse();
      assertThat(finds(query, shape(5 * unit, 5000 * unit, 6 * unit, 5001 * unit), false, 16))
          .isFalse();
    }
  }

  @Test
  void truncatedValuesAreFoundByEverySearch() {
    byte[] line = shape(1, 2, 3, 4);
    for (int length = 0; length < line.length; length++) {
      assertThat(finds(shape(-9, -9), Arrays.copyOf(line, length), true, 16)).isTrue();
    }
  }
}
