package io.polarj.sql.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Table;
import io.polarj.platform.spill.SpillSpace;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.TestSessions;
import io.polarj.sql.spill.StatementMemory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class PartQueueTest {
  private static final int STATEMENTS = 2 * Runtime.getRuntime().availableProcessors() + 40;

  private volatile boolean partsEnd;

  /** The parts never check, as the decoding of columns does not. */
  @Test
  void statementsQueueForAProcessorBeforeTheirFirstPart() {
    List<Session> sessions = Stream.generate(TestSessions::open).limit(STATEMENTS).toList();
    List<Future<Boolean>> results;
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      results = sessions.stream().map(each -> threads.submit(() -> runOnePart(each))).toList();
      try {
        Awaitility.await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> sessions.stream().anyMatch(PartQueueTest::waitsForProcessor));
      } finally {
        partsEnd = true;
      }
    }
    assertThat(results).extracting(Future::resultNow).containsOnly(true);
  }

  private static boolean waitsForProcessor(Session session) {
    return session.process().state().equals("Waiting for a processor");
  }

  private boolean runOnePart(Session session) {
    session.beginStatement("SELECT 1", false);
    Execution execution =
        new Execution(
            new Object[0], session, session.transactions().beginStatement(), new Table[0]);
    try (StatementMemory memory =
        StatementMemory.ofStatement(SpillSpace.inSystemDirectory(), session)) {
      execution.memory(memory);
      try (PartQueue<Boolean> queue = new PartQueue<>(1, execution)) {
        queue.add(_ -> compute());
        return queue.poll().result();
      }
    } finally {
      session.endStatement(false);
      session.close();
    }
  }

  private boolean compute() {
    while (!partsEnd) {
      Thread.onSpinWait();
    }
    return true;
  }
}
