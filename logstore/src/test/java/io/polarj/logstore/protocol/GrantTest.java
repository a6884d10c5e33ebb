package io.polarj.logstore.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.logstore.TestLog;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class GrantTest {
  private final Layout layout = TestLog.layout();

  @Test
  void aLayoutThatCouldNotSurviveAZoneIsRefused() {
    assertThatThrownBy(() -> layout.replace(TestLog.member(1), TestLog.member(8)))
        .hasMessageContaining("more than two log nodes");
    assertThatThrownBy(() -> layout.replace(TestLog.member(11), TestLog.member(15)))
        .hasMessageContaining("needs a page server");
    assertThatThrownBy(() -> TestLog.layout(layout.logNodes().subList(0, 5)))
        .hasMessageContaining("6 log nodes");
    assertThatThrownBy(() -> layout.replace(TestLog.member(1), TestLog.member(4)))
        .hasMessageContaining("distinct IDs");
  }

  @Test
  void recoveryReadsTheFormerNodesUntilTheNewOnesAreEstablished() {
    Layout next = layout;
    for (long id = 1; id <= 3; id++) {
      next = next.replace(TestLog.member(id), TestLog.member(id + 6));
    }
    Grant grant = TestLog.firstGrant().withLayout(next).forNewWriter();
    assertThat(grant.isReadQuorum(node -> node.id() >= 5)).isFalse();
    assertThat(grant.isReadQuorum(node -> node.id() >= 4 && node.id() <= 6)).isTrue();
    assertThat(grant.established().isReadQuorum(node -> node.id() >= 7)).isTrue();
  }

  @Test
  void aHistoryKeepsTheEpochOfEveryRetainedLsn() {
    History history = History.of(1, 0).fork(2, 100).fork(3, 200).fork(5, 200).fork(6, 300);
    assertThat(LongStream.of(99, 100, 199, 200, 300).map(history::epochAt))
        .containsExactly(1L, 2L, 2L, 5L, 6L);
    assertThat(history.fork(7, 150).epochAt(250)).isEqualTo(7);
    assertThat(LongStream.of(149, 150, 200).map(history.from(150)::epochAt))
        .containsExactly(0L, 2L, 5L);
  }
}
