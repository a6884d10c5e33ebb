package io.polarj.logstore.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.logstore.TestLog;
import io.polarj.logstore.protocol.LogMessage.Adopt;
import io.polarj.logstore.protocol.LogMessage.Append;
import io.polarj.logstore.protocol.LogMessage.Commit;
import io.polarj.logstore.protocol.LogMessage.Fence;
import io.polarj.logstore.protocol.LogMessage.Fetch;
import io.polarj.logstore.protocol.LogMessage.Fetched;
import io.polarj.logstore.protocol.LogMessage.Hold;
import io.polarj.logstore.protocol.LogMessage.Inquire;
import io.polarj.logstore.protocol.LogMessage.Promise;
import io.polarj.logstore.protocol.LogMessage.Read;
import io.polarj.logstore.protocol.LogMessage.ReadReply;
import io.polarj.logstore.protocol.LogMessage.Status;
import io.polarj.logstore.protocol.PageMessage.Copied;
import io.polarj.logstore.protocol.PageMessage.CopyPages;
import io.polarj.logstore.protocol.PageMessage.GetPage;
import io.polarj.logstore.protocol.PageMessage.Image;
import io.polarj.logstore.protocol.PageMessage.InquireServer;
import io.polarj.logstore.protocol.PageMessage.Outcome;
import io.polarj.logstore.protocol.PageMessage.PageReply;
import io.polarj.logstore.protocol.PageMessage.ReleaseVersions;
import io.polarj.logstore.protocol.PageMessage.ServerStatus;
import io.polarj.platform.net.CodecRegistry;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CodecTest {
  private static final CodecRegistry CODECS = new CodecRegistry(new LogCodec(), new PageCodec());

  private static List<Message> samples() {
    Grant grant =
        TestLog.firstGrant()
            .withLayout(TestLog.layout().replace(TestLog.member(1), TestLog.member(7)));
    View view = new View(grant, History.of(1, 32).fork(2, 90));
    NodeStatus status = new NodeStatus(1, 2, 3, 4, 5, 6, 7, 8, 9);
    Batch batch = TestLog.batch(2, 90, 20);
    return List.of(
        new Fence(1, 2),
        new Promise(status, Optional.of(view)),
        new Promise(status, Optional.empty()),
        new Adopt(1, view),
        new Append(1, 2, 3, batch),
        new Commit(1, 2, 3, true),
        new Inquire(1),
        new Status(status),
        new Fetch(1, 2, 3, 4, 5),
        new Fetched(1, status, Optional.of(view), List.of(batch, batch)),
        new Read(1, 2, 3),
        new ReadReply(1, 2, List.of(batch)),
        new Hold(1, 2, 3, 4, 5),
        new GetPage(1, 2, 3, 4, 5),
        new PageReply(1, Outcome.TOO_OLD, new byte[] {7}),
        new ReleaseVersions(1, 2, 3, true),
        new CopyPages(1, 2, 3, 4, 5),
        new Copied(1, 2, 3, List.of(new Image(4, new byte[] {5}))),
        new InquireServer(1),
        new ServerStatus(1, 2, 3, 4, true, false));
  }

  @Test
  void everyMessageSurvivesEncoding() {
    for (Message message : samples()) {
      MessageWriter out = new MessageWriter();
      int type = CODECS.encode(message, out);
      assertThat(CODECS.decode(type, new MessageReader(out.toByteArray())))
          .hasSameClassAs(message)
          .usingRecursiveComparison()
          .isEqualTo(message);
    }
  }

  @Test
  void everyTruncatedMessageIsRefused() {
    for (Message message : samples()) {
      MessageWriter out = new MessageWriter();
      int type = CODECS.encode(message, out);
      for (int length = 0; length < out.length(); length++) {
        MessageReader in = new MessageReader(out.array(), 0, length);
        assertThatThrownBy(() -> CODECS.decode(type, in))
            .isInstanceOf(MalformedMessageException.class);
      }
    }
  }

  @Test
  void aChangedByteGivesAnotherMessageOrIsRefusedAsMalformed() {
    int refused = 0;
    for (Message message : samples()) {
      MessageWriter out = new MessageWriter();
      int type = CODECS.encode(message, out);
      for (int at = 0; at < out.length(); at++) {
        byte[] bytes = out.toByteArray();
        bytes[at] = (byte) ~bytes[at];
        try {
          assertThat(CODECS.decode(type, new MessageReader(bytes))).hasSameClassAs(message);
        } catch (MalformedMessageException e) {
          refused++;
        }
      }
    }
    assertThat(refused).isPositive();
  }
}
