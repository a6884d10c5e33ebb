package io.polarj.engine.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.Row;
import io.polarj.engine.codec.CodecSamples.Sample;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RowCodecTest {
  private static final int HEADROOM = 17;

  private static List<ColumnDef> columns() {
    List<ColumnDef> columns = new ArrayList<>();
    for (Sample sample : CodecSamples.all()) {
      columns.add(ColumnDef.of("c" + columns.size(), sample.type(), true));
    }
    columns.add(
        ColumnDef.of(
            "blob",
            new ColumnType(TypeKind.LONGBLOB, false, 0, 0, Collation.BINARY, List.of()),
            true));
    return columns;
  }

  @Test
  void rowsOfAllTypesRoundTrip() {
    List<ColumnDef> columns = columns();
    RowCodec codec = new RowCodec(columns);
    for (long seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      Object[] values = new Object[columns.size()];
      for (int i = 0; i < values.length; i++) {
        boolean isNull = random.nextInt(4) == 0;
        values[i] = isNull ? null : CodecSamples.value(columns.get(i).type(), random);
      }
      values[values.length - 1] = seed % 50 == 0 ? new byte[70_000] : new byte[3];
      byte[] encoded = codec.encode(values, HEADROOM);
      assertThat(Arrays.copyOf(encoded, HEADROOM)).containsOnly(0);
      Row row = codec.row(encoded, HEADROOM);
      for (int i = values.length - 1; i >= 0; i--) {
        assertThat(row.isNull(i)).as("seed %d column %d", seed, i).isEqualTo(values[i] == null);
        assertThat(row.get(i)).as("seed %d column %d", seed, i).isEqualTo(values[i]);
        if (values[i] instanceof Long number) {
          assertThat(row.getLong(i)).isEqualTo(number);
        }
        if (values[i] instanceof String text) {
          assertThat(row.getBytes(i)).isEqualTo(text.getBytes(StandardCharsets.UTF_8));
        }
      }
      assertThat(codec.decode(encoded, HEADROOM)).isEqualTo(values);
    }
  }

  @Test
  void overwritingAColumnEqualsEncodingTheRowOrIsDeclined() {
    List<ColumnDef> columns = columns();
    RowCodec codec = new RowCodec(columns);
    Random random = new Random(1);
    for (int round = 0; round < 2000; round++) {
      Object[] before = new Object[columns.size()];
      for (int i = 0; i < before.length; i++) {
        before[i] = valueOrNull(columns.get(i), random);
      }
      int column = random.nextInt(before.length);
      Object[] after = before.clone();
      after[column] = valueOrNull(columns.get(column), random);
      byte[] stored = codec.encode(before, HEADROOM);
      byte[] encoded = codec.encode(after, HEADROOM);
      boolean fits =
          before[column] != null && after[column] != null && encoded.length == stored.length;
      assertThat(codec.overwritten(stored, HEADROOM, new int[] {column}, after))
          .as("round %d", round)
          .isEqualTo(fits ? encoded : null);
      assertThat(stored).isEqualTo(codec.encode(before, HEADROOM));
    }
  }

  private static Object valueOrNull(ColumnDef column, Random random) {
    return random.nextInt(8) == 0 ? null : CodecSamples.value(column.type(), random);
  }

  @Test
  void columnsAddedLaterReadAsNull() {
    List<ColumnDef> columns = columns();
    byte[] encoded = new RowCodec(columns.subList(0, 3)).encode(new Object[] {1L, 2L, null}, 0);
    Row row = new RowCodec(columns).row(encoded, 0);
    assertThat(row.columns()).isEqualTo(columns.size());
    assertThat(row.get(1)).isEqualTo(2L);
    assertThat(row.get(2)).isNull();
    assertThat(row.get(columns.size() - 1)).isNull();
  }

  @Test
  void truncatedRowsAreCorruption() {
    List<ColumnDef> columns = List.of(ColumnDef.of("a", ColumnType.varchar(100), true));
    RowCodec codec = new RowCodec(columns);
    byte[] encoded = codec.encode(new Object[] {"hello"}, 0);
    for (int length = 0; length < encoded.length; length++) {
      byte[] cut = Arrays.copyOf(encoded, length);
      assertThatThrownBy(() -> codec.decode(cut, 0)).isInstanceOf(EngineException.Corruption.class);
    }
  }

  @Test
  void valuesOutOfRangeAreRefused() {
    RowCodec codec =
        new RowCodec(List.of(ColumnDef.of("a", ColumnType.of(TypeKind.TINYINT), true)));
    assertThatThrownBy(() -> codec.encode(new Object[] {128L}, 0))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void anUpdatedRowKeepsItsVersionUntilAnAddedColumnChanges() {
    ColumnDef kept = ColumnDef.of("kept", ColumnType.of(TypeKind.BIGINT), true);
    ColumnDef dropped = ColumnDef.of("dropped", ColumnType.of(TypeKind.INT), true);
    ColumnDef added = ColumnDef.of("added", ColumnType.of(TypeKind.BIGINT), true);
    List<ColumnDef> before = List.of(dropped, kept);
    List<ColumnDef> after = List.of(added, kept);
    RowLayout layout =
        RowLayout.initial(before).evolve(before, after, List.of(RowLayout.NONE, 1), Map.of(0, 7L));
    RowCodec codec = new RowCodec(after, layout);
    byte[] stored = new RowCodec(before).encode(new Object[] {1L, 2L}, HEADROOM);
    for (Long value : new Long[] {7L, 8L, null}) {
      Object[] values = {value, 3L};
      byte[] updated = codec.encodeUpdate(values, stored, HEADROOM);
      assertThat(codec.decode(updated, HEADROOM)).isEqualTo(values);
      assertThat(updated.length == stored.length).isEqualTo(Long.valueOf(7).equals(value));
    }
  }

  @Test
  void emptyJsonOfEarlierReleasesIsReadAsJsonNull() {
    List<ColumnDef> before =
        List.of(
            ColumnDef.of("text", ColumnType.varchar(9), false),
            ColumnDef.of("stored", ColumnType.of(TypeKind.JSON), false));
    List<ColumnDef> after = new ArrayList<>(before);
    after.add(ColumnDef.of("added", ColumnType.of(TypeKind.JSON), false));
    RowLayout layout =
        RowLayout.initial(before)
            .evolve(before, after, List.of(0, 1, RowLayout.NONE), Map.of(2, ""));
    byte[] stored = new RowCodec(before).encode(new Object[] {"", ""}, 0);

    Row row = new RowCodec(after, layout).row(stored, 0);

    assertThat(row.toArray()).containsExactly("", "null", "null");
    assertThat(row.getBytes(0)).isEmpty();
    assertThat(row.getBytes(1)).asString(StandardCharsets.UTF_8).isEqualTo("null");
    assertThat(row.getBytes(2)).asString(StandardCharsets.UTF_8).isEqualTo("null");
  }
}
