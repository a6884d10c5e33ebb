package io.polarj.replication.standby;

import io.polarj.platform.net.MalformedMessageException;
import io.polarj.replication.shipping.DatabasePosition;
import io.polarj.replication.shipping.ShippingCodec;
import io.polarj.replication.shipping.ShippingMessage;
import io.polarj.replication.shipping.ShippingMessage.Cause;
import io.polarj.replication.shipping.ShippingMessage.Inquire;
import io.polarj.replication.shipping.ShippingMessage.Refused;
import io.polarj.replication.shipping.ShippingMessage.SourceInfo;
import java.io.IOException;

/**
 * A blocking connection to a {@link RedoSource} that reconnects on the next use after a failure.
 */
@FunctionalInterface
public interface SourceConnection extends AutoCloseable {
  /** The source is reachable but does not accept this standby's credentials or requests. */
  final class Rejected extends IOException {
    private static final long serialVersionUID = 1;

    public Rejected(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /** See {@link RedoSource#exchange}. Fails in bounded time if the source does not respond. */
  byte[] exchange(byte[] request) throws IOException;

  /** Sends a request. Every failure is returned as a {@link Refused} reply. */
  default ShippingMessage call(ShippingMessage request) {
    try {
      return ShippingCodec.fromBytes(exchange(ShippingCodec.toBytes(request)));
    } catch (Rejected | MalformedMessageException e) {
      return new Refused(request.requestId(), Cause.REJECTED, e.getMessage());
    } catch (IOException e) {
      return new Refused(request.requestId(), Cause.UNAVAILABLE, e.getMessage());
    } catch (RuntimeException e) {
      return new Refused(request.requestId(), Cause.UNAVAILABLE, e.toString());
    }
  }

  /** Asks whether a volume at the position could follow the source. Throws the reason if not. */
  default SourceInfo inquire(DatabasePosition position) throws IOException {
    return switch (call(new Inquire(0, position))) {
      case SourceInfo info -> info;
      case Refused refused -> throw new IOException(refused.reason());
      default -> throw new IOException("the source sent an unexpected message");
    };
  }

  @Override
  default void close() {}
}
