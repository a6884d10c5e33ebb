package io.polarj.server.monitor;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageCodec;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;
import java.util.Optional;

/** The request for a {@link NodeSnapshot} and its reply. Stateless. */
public final class SnapshotCodec implements MessageCodec {
  private static final int TYPE_BASE = 0x0a00;
  private static final int REQUEST = TYPE_BASE + 1;
  private static final int REPLY = TYPE_BASE + 2;

  public record Request(long id) implements Message {}

  /** The snapshot is encoded off the event loop. {@code json} is empty if no engine is running. */
  public record Reply(long id, String json) implements Message {
    private static final ObjectMapper JSON = new ObjectMapper();

    static Reply of(long id, Optional<NodeSnapshot> snapshot) throws IOException {
      return new Reply(id, snapshot.isPresent() ? JSON.writeValueAsString(snapshot.get()) : "");
    }

    public Optional<NodeSnapshot> snapshot() throws IOException {
      return json.isEmpty()
          ? Optional.empty()
          : Optional.of(JSON.readValue(json, NodeSnapshot.class));
    }
  }

  @Override
  public boolean handles(Class<? extends Message> type) {
    return type == Request.class || type == Reply.class;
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
    out.putLong(((Request) message).id());
    return REQUEST;
  }

  @Override
  public Message decode(int typeId, MessageReader in) {
    return switch (typeId) {
      case REQUEST -> new Request(in.getLong());
      case REPLY -> new Reply(in.getLong(), in.getString());
      default -> throw new MalformedMessageException("unknown message type " + typeId);
    };
  }
}
