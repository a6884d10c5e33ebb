package io.polarj.server.standby;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.replication.shipping.ReceiverStatus;
import io.polarj.replication.shipping.ShippingMessage.CommitMode;
import io.polarj.replication.standby.StandbyNode;
import java.io.IOException;
import java.util.Locale;

/**
 * A cluster's role in redo shipping, as its writer reports it.
 *
 * @param source the source's address; empty for a primary
 * @param changing whether a role change is in progress
 * @param lsn the end of the durable redo
 * @param error the reason why a standby makes no progress, or empty
 */
public record SiteState(
    String source, boolean changing, long lsn, ReceiverStatus receiver, String error) {
  /** Loaded on first use, to keep Jackson out of a node's start. */
  private static final class Json {
    static final ObjectMapper MAPPER =
        new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
  }

  public static SiteState ofPrimary(long lsn, boolean changing) {
    return new SiteState("", changing, lsn, ReceiverStatus.STARTING, "");
  }

  public static SiteState ofStandby(StandbyNode node, boolean changing) {
    return new SiteState(
        node.source().toString(), changing, node.position().lsn(), node.status(), node.error());
  }

  static SiteState fromBytes(byte[] bytes) throws IOException {
    return Json.MAPPER.readValue(bytes, SiteState.class);
  }

  public byte[] toBytes() throws IOException {
    return Json.MAPPER.writeValueAsBytes(this);
  }

  public boolean primary() {
    return source.isEmpty();
  }

  public boolean streaming() {
    return receiver.state() == ReceiverStatus.State.STREAMING;
  }

  /** Whether a standby has caught up, and has every acknowledged commit if it is synchronous. */
  public boolean caughtUp() {
    return streaming() && receiver.caughtUp() > 1 && receiver.mode() != CommitMode.SYNCHRONIZING;
  }

  /** Whether a standby needs an operator. */
  public boolean failed() {
    return receiver.failed();
  }

  /** A standby's state in one line. */
  public String describe() {
    String state =
        switch (receiver.state()) {
          case CONNECTING -> "connecting";
          case COPYING ->
              "base copy: %d of %d MiB (%d%%)"
                  .formatted(
                      receiver.copiedBytes() >> 20,
                      receiver.totalBytes() >> 20,
                      100 * receiver.copiedBytes() / Math.max(1, receiver.totalBytes()));
          case STREAMING ->
              "streaming, %s, lag %d ms"
                  .formatted(receiver.mode().name().toLowerCase(Locale.ROOT), receiver.lagMillis());
          case FAILED -> "stopped";
          case NEEDS_RESEED -> "needs `polarj standby reseed`";
        };
    return error.isEmpty() ? state : state + ": " + error;
  }
}
