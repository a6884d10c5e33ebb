package io.polarj.bench.storage;

import static io.polarj.bench.storage.StageTrace.Event.ACK_IN;
import static io.polarj.bench.storage.StageTrace.Event.ACK_OUT;
import static io.polarj.bench.storage.StageTrace.Event.APPEND_IN;
import static io.polarj.bench.storage.StageTrace.Event.APPEND_OUT;
import static io.polarj.bench.storage.StageTrace.Event.LOG_DURABLE;
import static io.polarj.bench.storage.StageTrace.Event.LOG_WRITE;
import static io.polarj.bench.storage.StageTrace.Event.REPLY_OUT;
import static io.polarj.bench.storage.StageTrace.Event.REQUEST_IN;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.bench.storage.StageTrace.Event;
import org.junit.jupiter.api.Test;

final class StageCpuTest {
  /**
   * A trace whose loop uses 1 us before the first event, 2 us more before the second, and so on.
   */
  private static StageCluster.NodeTrace trace(Event... events) {
    long[] cpu = new long[events.length];
    for (int at = 0; at < cpu.length; at++) {
      cpu[at] = 1_000L * (at + 1) + (at > 0 ? cpu[at - 1] : 0);
    }
    return new StageCluster.NodeTrace(new long[events.length], cpu, events);
  }

  @Test
  void logWritesAreChargedToTheCurrentRole() {
    StageCpu cpu = new StageCpu();
    cpu.add(trace(REQUEST_IN, LOG_WRITE, APPEND_OUT, ACK_IN, LOG_DURABLE, REPLY_OUT));
    cpu.add(trace(APPEND_IN, LOG_WRITE, LOG_DURABLE, ACK_OUT, REQUEST_IN, REPLY_OUT));
    assertThat(cpu.leader(LOG_WRITE)).isEqualTo(2.0 / 2); // two requests
    assertThat(cpu.leader(LOG_DURABLE)).isEqualTo(5.0 / 2);
    assertThat(cpu.leader(REPLY_OUT)).isEqualTo((6.0 + 6) / 2);
    assertThat(cpu.followers(LOG_WRITE)).isEqualTo(2.0 / 2);
    assertThat(cpu.followers(LOG_DURABLE)).isEqualTo(3.0 / 2);
    assertThat(cpu.followers(REQUEST_IN)).isZero();
    assertThat(cpu.leader(REQUEST_IN)).isEqualTo(5.0 / 2);
  }
}
