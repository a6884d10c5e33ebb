package io.polarj.logstore.protocol;

import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;

/** What a writer has decided for its epoch: the members, and the log that it continues. */
public record View(Grant grant, History history) {
  /** A view must fit into a log node's state slot. */
  public static final int MAX_BYTES = 30 << 10;

  public View {
    if (grant.epoch() != history.last().epoch()) {
      throw new IllegalArgumentException(
          "a view of epoch " + grant.epoch() + " has the history " + history.entries());
    }
  }

  public long epoch() {
    return grant.epoch();
  }

  /** The LSN of the epoch's first batch. */
  public long forkLsn() {
    return history.last().startLsn();
  }

  public int encodedBytes() {
    MessageWriter out = new MessageWriter();
    writeTo(out);
    return out.length();
  }

  public void writeTo(MessageWriter out) {
    grant.writeTo(out);
    history.writeTo(out);
  }

  public static View readFrom(MessageReader in) {
    int start = in.position();
    View view = new View(Grant.readFrom(in), History.readFrom(in));
    if (in.position() - start > MAX_BYTES) {
      throw new MalformedMessageException("a view exceeds " + MAX_BYTES + " bytes");
    }
    return view;
  }
}
