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
 * only {@link ReadSnapshot}, and one below 0.7 none about rules. Stateless.
 */
public final class MonitorCodec implements MessageCodec {
  private static final int TYPE_BASE = 0x0a00;
  private static final int READ_SNAPSHOT = TYPE_BASE + 1;
  private static final int REPLY = TYPE_BASE + 2;
  private static final int READ_RECENT = TYPE_BASE + 3;
  private static final int READ_SESSIONS = TYPE_BASE + 4;
  private static final int KILL = TYPE_BASE + 5;
  private static final int READ_RULES = TYPE_BASE + 6;
  private static final int READ_PLAN = TYPE_BASE + 7;
  private static final int SET_RULE = TYPE_BASE + 8;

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

  /** Answered by a {@link RuleRequests.Listing}. */
  public record ReadRules(long id) implements Request {}

  /** Answered by a {@link RuleRequests.Plan}. An empty schema means any. */
  public record ReadPlan(long id, String schema, String digest) implements Request {}

  /**
   * Replaces a statement rule, and is answered by a {@link RuleRequests.Outcome}. An empty schema
   * means any, an empty text is unknown, and a negative number is absent.
   */
  public record SetRule(
      long id,
      String schema,
      String digest,
      String text,
      String hints,
      long maxRunning,
      long maxQueued,
      boolean refused)
      implements Request {}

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
      case ReadRules _ -> READ_RULES;
      case ReadPlan plan -> {
        out.putString(plan.schema()).putString(plan.digest());
        yield READ_PLAN;
      }
      case SetRule rule -> {
        out.putString(rule.schema()).putString(rule.digest()).putString(rule.text());
        out.putString(rule.hints()).putLong(rule.maxRunning()).putLong(rule.maxQueued());
        out.putBoolean(rule.refused());
        yield SET_RULE;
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
      case READ_RULES -> new ReadRules(in.getLong());
      case READ_PLAN -> new ReadPlan(in.getLong(), in.getString(), in.getString());
      case SET_RULE ->
          new SetRule(
              in.getLong(),
              in.getString(),
              in.getString(),
              in.getString(),
              in.getString(),
              in.getLong(),
              in.getLong(),
              in.getBoolean());
      case REPLY -> new Reply(in.getLong(), in.getString());
      default -> throw new MalformedMessageException("unknown message type " + typeId);
    };
  }
}
