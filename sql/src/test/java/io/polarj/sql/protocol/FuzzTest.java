package io.polarj.sql.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.polarj.sql.memory.ConnectionMemory;
import io.polarj.sql.protocol.packet.Discard;
import io.polarj.sql.protocol.packet.PacketFramer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Seeded fuzzing of the packet framer, the packet readers and the parser. Whatever a client sends,
 * the server answers without an internal error and the connection stays in step. {@code
 * -Dpolarj.seed=N} selects other inputs, and {@code -Dpolarj.campaign=true} runs 20 times as many.
 */
class FuzzTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int SCALE = Boolean.getBoolean("polarj.campaign") ? 20 : 1;
  private static final int INTERNAL_ERROR = 1815;
  private static final List<String> ODD_TOKENS =
      List.of(
          "'",
          "`",
          "``",
          "\"",
          "\\",
          "/*",
          "/*!",
          "*/",
          "--",
          "?",
          "@",
          "@@",
          "x'",
          "0",
          "-1",
          "''",
          "()",
          "1e308",
          "1e-999",
          "4294967296",
          "18446744073709551616",
          "\0",
          "é",
          "{",
          "[");

  private final Random random = new Random(SEED);
  @TempDir Path directory;

  @Test
  void framerReassemblesPacketsHoweverTheStreamIsCut() {
    int limit = 200;
    EmbeddedChannel channel =
        new EmbeddedChannel(new PacketFramer(limit, ConnectionMemory.unlimited()));
    List<byte[]> sent = new ArrayList<>();
    ByteBuf stream = Unpooled.buffer();
    for (int i = 0; i < 2000 * SCALE; i++) {
      sent.add(bytes(i == 0 ? 0 : random.nextInt(2 * limit))); // the first is no SSLRequest
      stream.writeBytes(RawClient.frame(i, Unpooled.wrappedBuffer(sent.getLast())));
    }
    while (stream.isReadable()) {
      channel.writeInbound(
          stream.readBytes(
              Math.min(stream.readableBytes(), 1 + random.nextInt(1 << random.nextInt(11)))));
    }
    for (byte[] payload : sent) {
      PacketFramer.Packet packet = channel.readInbound();
      assertThat(packet.discard() == Discard.TOO_LARGE)
          .as("seed %d", SEED)
          .isEqualTo(payload.length > limit);
      assertThat(ByteBufUtil.getBytes(packet.payload()))
          .as("seed %d", SEED)
          .isEqualTo(packet.discard() == Discard.TOO_LARGE ? Arrays.copyOf(payload, 5) : payload);
      packet.payload().release();
    }
    assertThat(channel.finish()).isFalse();
  }

  @Test
  void damagedLoginsGetAnAnswer() throws IOException {
    try (ServerFixture server = ServerFixture.start(directory)) {
      for (int i = 0; i < 100 * SCALE; i++) {
        try (RawClient client =
            new RawClient(new Socket(InetAddress.getLoopbackAddress(), server.port))) {
          client.read();
          client.send(1, damaged(RawClient.login(random.nextInt()).writeBytes(bytes(8)), 0));
          ByteBuf reply = client.read();
          assertThat((int) reply.getUnsignedByte(0))
              .as("seed %d, login %d", SEED, i)
              .isIn(0, 0xfe, 0xff);
          assertThat(reply.getUnsignedShortLE(1)).isNotEqualTo(INTERNAL_ERROR);
        }
      }
    }
  }

  @Test
  void damagedCommandsKeepTheConnectionInStep() throws IOException {
    try (ServerFixture server = ServerFixture.start(directory);
        RawClient client = RawClient.connect(server.port)) {
      for (int i = 0; i < 500 * SCALE; i++) {
        int id =
            client.prepare(
                pick(
                    List.of(
                        "SELECT ?, ?",
                        "SELECT ? + ?",
                        "SELECT ? < ?",
                        "SELECT CONCAT(?) LIMIT ?")));
        for (int j = 0; j < 3; j++) {
          ByteBuf command = damaged(command(id), 1);
          String input = "seed " + SEED + ", packet " + ByteBufUtil.hexDump(command);
          boolean silent =
              command.getByte(0) == RawClient.LONG_DATA || command.getByte(0) == RawClient.CLOSE;
          client.send(0, command);
          assertThat(countReplyPackets(client, input) == 0).as(input).isEqualTo(silent);
        }
      }
    }
  }

  /** Any command except those that end the connection: QUIT, PROCESS_KILL and CHANGE_USER. */
  private ByteBuf command(int statement) {
    if (random.nextInt(3) == 0) {
      int command =
          pick(List.of(0, 2, 3, 4, 9, 0x0e, 0x16, 0x18, 0x18, 0x19, 0x1a, 0x1b, 0x1c, 0x1f, 0xff));
      return RawClient.command(command)
          .writeIntLE(statement)
          .writeShortLE(random.nextInt(3))
          .writeBytes(bytes(4));
    }
    ByteBuf execute =
        RawClient.command(RawClient.EXECUTE)
            .writeIntLE(statement)
            .writeByte(random.nextInt(2))
            .writeIntLE(1)
            .writeByte(0)
            .writeByte(1);
    for (int parameter = 0; parameter < 2; parameter++) {
      execute.writeByte(random.nextInt(-11, 17)).writeByte(random.nextInt(2) << 7); // type, sign
    }
    return execute.writeBytes(bytes(40));
  }

  /** Sends a marker query and counts the packets that arrive before its error. */
  private static int countReplyPackets(RawClient client, String input) throws IOException {
    client.send(0, RawClient.command(RawClient.QUERY).writeBytes("USE marker".getBytes(UTF_8)));
    for (int count = 0; ; count++) {
      ByteBuf packet = client.read();
      if (packet.getUnsignedByte(0) == 0xff) {
        String message = packet.toString(UTF_8);
        assertThat(packet.getUnsignedShortLE(1))
            .as("%s: %s", input, message)
            .isNotEqualTo(INTERNAL_ERROR);
        if (message.contains("marker")) {
          return count;
        }
      }
    }
  }

  @Test
  void mutatedStatementsCauseNoInternalError() throws IOException {
    List<List<String>> seeds;
    try (InputStream file = FuzzTest.class.getResourceAsStream("/fuzz/seeds.txt")) {
      seeds =
          new String(file.readAllBytes(), UTF_8)
              .lines()
              .map(line -> List.of(line.split(" ")))
              .toList();
    }
    Map<String, String> failures = new TreeMap<>();
    int accepted = 0;
    try (ServerFixture server = ServerFixture.start(directory)) {
      for (int round = 0; round < 5 * SCALE; round++) {
        try (RawClient client = RawClient.connect(server.port)) {
          createTables(client);
          for (int i = 0; i < 800; i++) {
            String sql = mutated(seeds);
            RawClient.Reply reply =
                assertDoesNotThrow(() -> client.query(sql), "seed " + SEED + ": " + sql);
            accepted += reply.error() == 0 ? 1 : 0;
            if (reply.error() == INTERNAL_ERROR) {
              failures.putIfAbsent(reply.message(), sql);
            }
          }
        }
      }
    }
    assertThat(failures).as("seed %d", SEED).isEmpty();
    assertThat(accepted).as("mutants that ran").isGreaterThan(100 * SCALE);
  }

  private static void createTables(RawClient client) throws IOException {
    client.run("DROP TABLE IF EXISTS t, u, x");
    client.run(
        "CREATE TABLE t (id INT PRIMARY KEY, n INT, d DECIMAL(6,2), s VARCHAR(9), w DATETIME, j JSON, KEY (n))");
    client.run("CREATE TABLE u (id INT PRIMARY KEY, n INT)");
    client.run(
        "INSERT INTO t VALUES (1, 2, 1.5, 'ab', 20200229, '[1]'), (2, NULL, NULL, NULL, NULL, NULL)");
    client.run("INSERT INTO u VALUES (1, 1), (3, NULL)");
  }

  /** A seed statement in which one or two runs of tokens are removed or replaced. */
  private String mutated(List<List<String>> seeds) {
    List<String> tokens = new ArrayList<>(pick(seeds));
    for (int edits = 1 + random.nextInt(4) / 3; edits > 0 && !tokens.isEmpty(); edits--) {
      List<String> target = span(tokens);
      int kind = random.nextInt(8);
      if (kind > 0) {
        target.clear();
      }
      if (kind == 1) {
        target.add(pick(ODD_TOKENS));
      } else if (kind != 2) {
        target.addAll(span(pick(seeds)));
      }
    }
    return String.join(" ", tokens);
  }

  /** A few adjacent tokens, usually extended until their parentheses are closed. */
  private List<String> span(List<String> tokens) {
    int from = random.nextInt(tokens.size());
    int minimum = random.nextBoolean() ? 1 : 1 + random.nextInt(4);
    boolean balanced = random.nextInt(8) > 0;
    int to = from;
    for (int depth = 0;
        to < tokens.size() && (to < from + minimum || (balanced && depth > 0));
        to++) {
      depth +=
          switch (tokens.get(to)) {
            case "(" -> 1;
            case ")" -> -1;
            default -> 0;
          };
    }
    return tokens.subList(from, to);
  }

  /** Sometimes overwrites a byte and sometimes truncates, leaving the first {@code kept} bytes. */
  private ByteBuf damaged(ByteBuf packet, int kept) {
    if (random.nextBoolean()) {
      packet.setBytes(random.nextInt(kept, packet.writerIndex()), bytes(1));
    }
    return random.nextInt(4) == 0
        ? packet.writerIndex(random.nextInt(kept, packet.writerIndex()))
        : packet;
  }

  /**
   * Mostly small values and length prefixes, which get further into a reader than uniform bytes.
   */
  private byte[] bytes(int count) {
    byte[] bytes = new byte[count];
    for (int i = 0; i < count; i++) {
      bytes[i] = (byte) (random.nextInt(4) == 0 ? random.nextInt() : random.nextInt(-5, 13));
    }
    return bytes;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
