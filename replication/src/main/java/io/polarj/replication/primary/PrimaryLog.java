package io.polarj.replication.primary;

import java.util.function.LongConsumer;

/** What the announcer asks of the primary's engine; quick, from the loop's thread. */
public interface PrimaryLog {
  /** Of the writer; rises with each start of a primary on the volume. */
  long epoch();

  long clusterIdHigh();

  long clusterIdLow();

  long durableLsn();

  /** LSN of the newest durable commit. */
  long commitLsn();

  /**
   * Reports, on the loop, an LSN that covers every commit acknowledged before this call. A standby
   * asks its source, and does not report if that is unreachable.
   */
  default void readPosition(LongConsumer reply) {
    reply.accept(commitLsn());
  }

  long checkpointLsn();
}
