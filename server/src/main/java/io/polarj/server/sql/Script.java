package io.polarj.server.sql;

import io.polarj.server.config.StartException;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Streams a UTF-8 script to a client. Carriage returns are kept: they may be in a literal. */
final class Script {
  private Script() {}

  /** Stops at the first error, and returns whether every statement succeeded. */
  static boolean run(InputStream input, SqlClient client) throws IOException {
    InputStream buffered = new BufferedInputStream(input);
    ScriptSplitter splitter = client.newSplitter();
    int next = 0;
    for (int number = 1; next >= 0; number++) {
      ByteArrayOutputStream line = new ByteArrayOutputStream();
      while ((next = buffered.read()) >= 0 && next != '\n') {
        line.write(next);
      }
      if (!client.run(splitter.add(decode(line.toByteArray(), number)))) {
        return false;
      }
    }
    return client.run(splitter.finish());
  }

  private static String decode(byte[] line, int number) {
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(line)).toString();
      return number == 1 && text.startsWith("\uFEFF") ? text.substring(1) : text;
    } catch (CharacterCodingException e) {
      throw new StartException(
          "line %d is not valid UTF-8; save the script as UTF-8, and dump binary data with --hex-blob"
              .formatted(number),
          e);
    }
  }
}
