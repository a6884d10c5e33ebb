package io.polarj.sql.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.session.transfer.SessionParts;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import org.junit.jupiter.api.Test;

final class StateCodecTest {
  /** A new variable type must parse its own SQL form, or its value could not change nodes. */
  @Test
  void everySessionVariableParsesItsOwnValue() {
    SessionParts.SESSION_VARIABLES.forEach(StateCodecTest::assertRoundTrip);
  }

  private static <T> void assertRoundTrip(SystemVariable<T> variable) {
    byte[] bytes = new StateWriter().value(variable.type().toSql(variable.initial())).toBytes();
    if (variable.initial() != null) {
      T parsed = variable.type().parse(variable.name(), new StateReader(bytes).value(), () -> {});
      assertThat(parsed)
          .as(variable.name())
          .usingRecursiveComparison()
          .withComparatorForType(BigDecimal::compareTo, BigDecimal.class)
          .isEqualTo(variable.initial());
    }
  }

  @Test
  void valuesKeepTheirTypeAndInvalidText() {
    Object[] values = {
      null,
      -1L,
      new BigDecimal("1.50"),
      0.1,
      "a\udcff",
      new byte[] {0, -1},
      LocalDate.of(-1, 12, 31),
      LocalDateTime.of(2020, 2, 29, 1, 2, 3, 4000),
      Duration.ofHours(-838)
    };
    for (Object value : values) {
      assertThat(new StateReader(new StateWriter().value(value).toBytes()).value())
          .isEqualTo(value);
    }
  }
}
