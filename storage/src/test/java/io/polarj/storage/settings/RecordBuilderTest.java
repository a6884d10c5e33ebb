package io.polarj.storage.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Building and modifying settings by component name. */
class RecordBuilderTest {
  public record Oven(int degrees, long minutes, List<String> trays) {
    public Oven {
      if (degrees > 300) {
        throw new IllegalArgumentException("too hot: " + degrees);
      }
    }
  }

  public static final class OvenBuilder {
    public int degrees = 180;
    public long minutes = 45;
    public List<String> trays = List.of();
  }

  public static final class Misspelt {
    public int degree;
    public long minutes;
    public List<String> trays;
  }

  public static final class WrongType {
    public long degrees;
    public long minutes;
    public List<String> trays;
  }

  private final Oven bread = new Oven(230, 30, List.of("stone"));

  @Test
  void builderStartsWithTheDefaults() {
    assertThat(RecordBuilder.finish(Oven.class, new OvenBuilder()))
        .isEqualTo(new Oven(180, 45, List.of()));
  }

  @Test
  void unchangedComponentsKeepTheirValues() {
    assertThat(RecordBuilder.change(bread, new OvenBuilder(), builder -> builder.minutes += 5))
        .isEqualTo(new Oven(230, 35, List.of("stone")));
  }

  @Test
  void recordStillValidatesItsValues() {
    assertThatThrownBy(
            () -> RecordBuilder.change(bread, new OvenBuilder(), builder -> builder.degrees = 301))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("too hot: 301");
  }

  @Test
  void mismatchedBuilderIsRejectedByName() {
    assertThatThrownBy(() -> RecordBuilder.finish(Oven.class, new Misspelt()))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("Misspelt");
    assertThatThrownBy(() -> RecordBuilder.change(bread, new WrongType(), builder -> {}))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("WrongType");
  }
}
