package io.polarj.sql.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.platform.clock.Clock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.SyncFailedException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** An audit log in memory, whose disk, clock and writer the test drives. */
@NullMarked
public final class TestAudit implements AuditSink, Clock {
  private static final ObjectMapper JSON =
      new ObjectMapper()
          .enable(
              DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
              DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY);

  public final AuditLog log;
  public boolean full;
  volatile long nanos;
  int unsyncedBytes;
  int failingSyncs;
  private final AuditWriter writer;
  private final ByteArrayOutputStream disk = new ByteArrayOutputStream();

  public TestAudit(String classes, AuditLog.OnFailure onFailure) {
    log = new AuditLog("n", AuditClass.parse(classes), onFailure, this);
    writer = new AuditWriter(log, this);
  }

  /** Runs one period of the writer, and returns what it has written. */
  public List<JsonNode> flush() throws IOException {
    disk.reset();
    writer.flush();
    return parse(disk.toByteArray());
  }

  /** Requires valid UTF-8, and ends a line wherever any reader might. */
  static List<JsonNode> parse(byte[] bytes) throws IOException {
    char[] text = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString().toCharArray();
    for (int i = 0; i < text.length; i++) {
      if (Character.isISOControl(text[i]) || text[i] == 0x2028 || text[i] == 0x2029) {
        text[i] = '\n';
      }
    }
    List<JsonNode> records = new ArrayList<>();
    for (String line : new String(text).lines().toList()) {
      records.add(JSON.readTree(line));
    }
    return records;
  }

  /** Each record as the values that it has for the fields. */
  public static List<String> show(List<JsonNode> records, String... fields) {
    return records.stream()
        .map(record ->
            Stream.of(fields)
                .filter(record::has)
                .map(record::get)
                .map(value -> value.isArray() ? value.toString() : value.asText())
                .collect(Collectors.joining(" ")))
        .toList();
  }

  @Override
  public void write(byte[] lines) throws IOException {
    if (full) {
      throw new IOException("No space left on device");
    }
    disk.writeBytes(lines);
    unsyncedBytes += lines.length;
  }

  @Override
  public void sync() throws SyncFailedException {
    if (failingSyncs > 0) {
      failingSyncs--;
      throw new SyncFailedException("Input/output error");
    }
    unsyncedBytes = 0;
  }

  @Override
  public long nanoTime() {
    return nanos;
  }

  @Override
  public long wallMillis() {
    return nanos / 1_000_000;
  }
}
