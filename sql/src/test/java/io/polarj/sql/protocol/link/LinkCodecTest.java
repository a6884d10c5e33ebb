package io.polarj.sql.protocol.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.polarj.sql.protocol.link.LinkFrame.Command;
import io.polarj.sql.protocol.link.LinkFrame.Report;
import io.polarj.sql.protocol.packet.Discard;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The frames that a proxy or node exchanges with one of an earlier release. */
@NullMarked
final class LinkCodecTest {
  @Test
  void nodeOfRelease04DoesNotDeclineReports() {
    Report report =
        (Report) decode("0000001806" + "0000000100" + "0000003c00001000" + "0000000000ffffffff00");
    assertThat(report.status().maxPacketBytes()).isEqualTo(4096);
    assertThat(report.status().declinesReports()).isFalse();
  }

  @Test
  void peersOfRelease05KnowNoTickets() {
    Report report =
        (Report)
            decode(
                "0000001a06" + "0001000100" + "0000003c00001000" + "0000000000ffffffff00" + "0101");
    assertThat(report.status().restartable()).isFalse();
    assertThat(report.status().receiptPosition()).isEqualTo(LinkFrame.Position.NONE);
    LinkFrame.Open open =
        (LinkFrame.Open)
            decode(
                "0000001901" + "0100" + "0000000000000007" + "000000047f000001" + "000000000001");
    assertThat(open.sessionKey()).isZero();
  }

  @Test
  void commandHasTheOlderFormUnlessItAsksToDeclineAReport() {
    assertThat(encode(false, false)).isEqualTo("0000000803" + "000000" + "00000000");
    assertThat(encode(true, false)).isEqualTo("0000000803" + "000001" + "00000000");
    Command declining = (Command) decode(encode(false, true));
    assertThat(List.of(declining.aside(), declining.declineReport())).containsExactly(false, true);
    Command aside = (Command) decode(encode(true, false));
    assertThat(List.of(aside.aside(), aside.declineReport())).containsExactly(true, false);
  }

  private static String encode(boolean aside, boolean declineReport) {
    EmbeddedChannel channel = new EmbeddedChannel();
    LinkCodec.write(
        channel,
        new Command(
            Unpooled.EMPTY_BUFFER,
            0,
            Discard.NONE,
            aside,
            declineReport,
            false,
            List.of(),
            LinkFrame.Position.NONE,
            LinkFrame.Ticket.NONE));
    channel.flush();
    ByteBuf frame = channel.readOutbound();
    String hex = ByteBufUtil.hexDump(frame);
    frame.release();
    return hex;
  }

  private static LinkFrame decode(String hex) {
    EmbeddedChannel channel = new EmbeddedChannel(new LinkCodec());
    channel.writeInbound(Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex)));
    return channel.readInbound();
  }
}
