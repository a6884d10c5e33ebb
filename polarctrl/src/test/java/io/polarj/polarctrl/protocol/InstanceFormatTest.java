package io.polarj.polarctrl.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.polarctrl.instance.InstanceFormat;
import io.polarj.polarctrl.instance.InstanceOrigin;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
final class InstanceFormatTest {
  /** Release 0.6 reads version 2, and trusts exactly the branches. */
  @ParameterizedTest
  @CsvSource({"shop, false, 2", "branch-x, true, 2", "shop, true, 3", "branch-x, false, 3"})
  void trustIsStoredInTheOldestVersionThatCanHoldIt(String name, boolean trusted, byte version) {
    InstanceSpec spec = new InstanceSpec(List.of("h"), 0, 4000, 0, false, Map.of(), trusted);
    InstanceRecord record = InstanceRecord.of(name, 1, InstanceOrigin.cloneOf("db", 1, 0), spec);

    String text = InstanceFormat.encode(record);

    assertThat(Base64.getDecoder().decode(text)).startsWith(version);
    assertThat(InstanceFormat.decode(text)).isEqualTo(record);
  }
}
