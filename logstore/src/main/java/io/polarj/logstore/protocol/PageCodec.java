package io.polarj.logstore.protocol;

import io.polarj.logstore.protocol.PageMessage.Copied;
import io.polarj.logstore.protocol.PageMessage.CopyPages;
import io.polarj.logstore.protocol.PageMessage.GetPage;
import io.polarj.logstore.protocol.PageMessage.Image;
import io.polarj.logstore.protocol.PageMessage.InquireServer;
import io.polarj.logstore.protocol.PageMessage.PageReply;
import io.polarj.logstore.protocol.PageMessage.ReleaseVersions;
import io.polarj.logstore.protocol.PageMessage.ServerStatus;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageCodec;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.util.List;

/** Encodes {@link PageMessage}s, with the fields in record order. Stateless. */
public final class PageCodec implements MessageCodec {
  public static final int TYPE_BASE = 0x0e00;
  private static final int GET_PAGE = TYPE_BASE + 1;
  private static final int PAGE_REPLY = TYPE_BASE + 2;
  private static final int RELEASE_VERSIONS = TYPE_BASE + 3;
  private static final int COPY_PAGES = TYPE_BASE + 4;
  private static final int COPIED = TYPE_BASE + 5;
  private static final int INQUIRE_SERVER = TYPE_BASE + 6;
  private static final int SERVER_STATUS = TYPE_BASE + 7;
  private static final List<PageMessage.Outcome> OUTCOMES = List.of(PageMessage.Outcome.values());

  @Override
  public boolean handles(Class<? extends Message> type) {
    return PageMessage.class.isAssignableFrom(type);
  }

  @Override
  public int typeBase() {
    return TYPE_BASE;
  }

  @Override
  public int encode(Message message, MessageWriter out) {
    if (message instanceof PageMessage.Request request) {
      out.putLong(request.serverId());
    }
    return switch ((PageMessage) message) {
      case GetPage m -> {
        out.putLong(m.requestId()).putLong(m.pageId()).putLong(m.notBeforeLsn()).putLong(m.atLsn());
        yield GET_PAGE;
      }
      case PageReply m -> {
        out.putLong(m.requestId()).putByte(m.outcome().ordinal()).putBytes(m.page());
        yield PAGE_REPLY;
      }
      case ReleaseVersions m -> {
        out.putLong(m.writerEpoch()).putLong(m.horizonLsn()).putBoolean(m.urgent());
        yield RELEASE_VERSIONS;
      }
      case CopyPages m -> {
        out.putLong(m.requestId())
            .putLong(m.epoch())
            .putLong(m.firstPageId())
            .putLong(m.lastPageId());
        yield COPY_PAGES;
      }
      case Copied m -> {
        out.putLong(m.requestId()).putLong(m.storedLsn()).putLong(m.coveredPageId());
        Wire.putList(
            out, m.images(), (image, to) -> to.putLong(image.pageId()).putBytes(image.page()));
        yield COPIED;
      }
      case InquireServer _ -> INQUIRE_SERVER;
      case ServerStatus m -> {
        out.putLong(m.serverId())
            .putLong(m.storedLsn())
            .putLong(m.appliedLsn())
            .putLong(m.seededPages())
            .putBoolean(m.outOfSpace())
            .putBoolean(m.damaged());
        yield SERVER_STATUS;
      }
    };
  }

  @Override
  public Message decode(int typeId, MessageReader in) {
    return switch (typeId) {
      case GET_PAGE ->
          new GetPage(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
      case PAGE_REPLY -> new PageReply(in.getLong(), outcome(in.getByte()), in.getBytes());
      case RELEASE_VERSIONS ->
          new ReleaseVersions(in.getLong(), in.getLong(), in.getLong(), in.getBoolean());
      case COPY_PAGES ->
          new CopyPages(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
      case COPIED ->
          new Copied(
              in.getLong(),
              in.getLong(),
              in.getLong(),
              Wire.getList(in, from -> new Image(from.getLong(), from.getBytes())));
      case INQUIRE_SERVER -> new InquireServer(in.getLong());
      case SERVER_STATUS ->
          new ServerStatus(
              in.getLong(),
              in.getLong(),
              in.getLong(),
              in.getLong(),
              in.getBoolean(),
              in.getBoolean());
      default -> throw new MalformedMessageException("unknown page message type " + typeId);
    };
  }

  private static PageMessage.Outcome outcome(int ordinal) {
    if (ordinal >= OUTCOMES.size()) {
      throw new MalformedMessageException("unknown outcome " + ordinal + " of a page read");
    }
    return OUTCOMES.get(ordinal);
  }
}
