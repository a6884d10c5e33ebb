package io.polarj.sql.spill;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.spill.SpillFile;
import io.polarj.platform.spill.SpillReader;
import io.polarj.platform.spill.SpillSpace;
import io.polarj.sql.value.json.JsonOrder;
import io.polarj.sql.value.json.JsonText;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import org.junit.jupiter.api.Test;

class ValueFormatTest {
  @Test
  void everyClassOfValueIsReadBackAsAnEqualCopy() {
    Object[] values = {
      Long.MIN_VALUE,
      -0.0,
      Float.MIN_VALUE,
      new BigDecimal("-999999999999999.990"),
      new BigDecimal("1E+30"),
      new BigDecimal("-1234567890123456789012345678901234567890.00"),
      "é\0",
      "unpaired " + Character.MIN_LOW_SURROGATE,
      new byte[] {0, -1},
      LocalDate.of(-1, 12, 31),
      LocalDateTime.of(1, 2, 3, 4, 5, 6, 7000),
      Duration.ofMillis(-1500),
      Instant.ofEpochMilli(-1),
      JsonText.parsePrinted("{\"a\": [1, 1.0, 0.10000000000000000001, null]}"),
      JsonOrder.key("[true]"),
      new HashKey(new Object[] {null, new byte[] {1}, 2L}),
      new Object[] {null, "x"}
    };
    ValueFormat<Object> format = new ValueFormat<>(Object.class);
    try (SpillFile file = SpillSpace.inSystemDirectory().newFile()) {
      SpillReader reader = file.reader();
      for (Object value : values) {
        format.write(value, file);
        assertThat(format.read(reader)).isEqualTo(value).isNotSameAs(value);
      }
    }
  }
}
