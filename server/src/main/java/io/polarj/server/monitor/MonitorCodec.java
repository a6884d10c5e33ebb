package io.polarj.server.monitor;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageCodec;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;
import java.util.Optional;

/**
 * The console's requests to a node, and their reply. A node whose highest format level is 0.2 knows
 * only {@link ReadSnapshot}. Stateless.
 */
public final class MonitorCodec implements MessageCodec {
  private static final int TYPE_BASE = 0x0a00;
  private static final int READ_SNAPSHOT = TYPE_BASE + 1;
  private static final int REPLY = TYPE_BASE + 2;
  private static final int READ_RECENT = TYPE_BASE + 3;
  private static final int READ_SESSIONS = TYPE_BASE + 4;
  private static final int KILL = TYPE_BASE + 5;

  public sealed interface Request extends Message {
    long id();
  }

  /** Answered by a {@link NodeSnapshot}. */
  public record ReadSnapshot(long id) implements Request {}

  /** Answered by a {@code RecentStatements.Batch}. */
  public record ReadRecent(long id, long afterSequence) implements Request {}

  /** Answered by a {@link SessionList}. */
  public record ReadSessions(long id) implements Request {}

  /** Answered by whether the connection exists. */
  public record Kill(long id, long connection, boolean queryOnly) implements Request {}

  /** The answer is encoded off the event loop. {@code json} is empty if no engine is running. */
  public record Reply(long id, String json) implements Message {
    private static final ObjectMapper JSON =
        new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    static Reply of(long id, Object answer) throws IOException {
      return new Reply(id, JSON.writeValueAsString(answer));
    }

    public <T> Optional<T> answer(Class<T> type) throws IOException {
      return json.isEmpty() ? Optional.empty() : Optional.of(JSON.readValue(json, type));
    }
  }

  @Override
  public boolean handles(Class<? extends Message> type) {
    return Request.class.isAssignableFrom(type) || type == Reply.class;
  }

  @Override
  public int typeBase() {
    return TYPE_BASE;
  }

  @Override
  public int encode(Message message, MessageWriter out) {
    if (message instanceof Reply reply) {
      out.putLong(reply.id()).putString(reply.json());
      return REPLY;
    }
    Request request = (Request) message;
    out.putLong(request.id());
    return switch (request) {
      case ReadSnapshot _ -> READ_SNAPSHOT;
      case ReadSessions _ -> READ_SESSIONS;
      case ReadRecent recent -> {
        out.putLong(recent.afterSequence());
        yield READ_RECENT;
      }
      case Kill kill -> {
        out.putLong(kill.connection()).putBoolean(kill.queryOnly());
        yield KILL;
      }
    };
  }

  @Override
  public Message decode(int typeId, MessageReader in) {
    return switch (typeId) {
      case READ_SNAPSHOT -> new ReadSnapshot(in.getLong());
      case READ_RECENT -> new ReadRecent(in.getLong(), in.getLong());
      case READ_SESSIONS -> new ReadSessions(in.getLong());
      case KILL -> new Kill(in.getLong(), in.getLong(), in.getBoolean());
      case REPLY -> new Reply(in.getLong(), in.getString());
      default -> throw new MalformedMessageException("unknown message type " + typeId);
    };
  }
}
