package io.polarj.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.polarctrl.view.StoreView;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code LossProceduresTest} starts a real host with an old store. */
@NullMarked
final class SupersededStoreTest {
  @ParameterizedTest
  @CsvSource({
    "BUILT_IN, true, h1 h2 h3, false",
    "BUILT_IN, true, h2 h3 h4, true",
    "BUILT_IN, false, h2 h3 h4, false",
    "DATABASE, true, h3, true",
    "DATABASE, true, h1 h2 h3, true",
    "DATABASE, false, h1 h2 h3, false"
  })
  void onlyAnActiveInstanceOfAnotherStoreSupersedesACopy(
      StoreView.Kind kind, boolean active, String hosts, boolean superseded) {
    List<StoreView.Instance> instances =
        Stream.of(hosts.split(" "))
            .map(host -> new StoreView.Instance(host, true, StoreView.State.FOLLOWER, 1, ""))
            .toList();
    assertThat(SupersededStore.supersedes(new StoreView(kind, active, instances), "h1"))
        .isEqualTo(superseded);
  }
}
