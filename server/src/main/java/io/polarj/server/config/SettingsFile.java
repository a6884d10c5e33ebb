package io.polarj.server.config;

import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * The syntax of the settings file: Java properties, plus what editors and {@code my.cnf} habits add
 * (a byte order mark, {@code ;} comments, section headers, comments in another encoding). {@link
 * Properties} reads each logical line, so every valid properties file means the same here.
 */
final class SettingsFile {
  /** Stands for bytes that are not valid in the file's encoding. It is a Unicode noncharacter. */
  static final String UNDECODABLE = "\uFFFF";

  private static final long MAX_BYTES = 16 << 20;
  private static final Pattern NO_ASSIGNMENT =
      Pattern.compile("(?s)[\\h\f]*(\\[[^\\]]*\\]\\h*)?([#!;].*)?");

  private SettingsFile() {}

  static List<Assignment> read(Path file) throws IOException {
    if (Files.size(file) > MAX_BYTES) {
      throw new StartException(file + " exceeds the limit of " + ByteSize.format(MAX_BYTES));
    }
    List<String> lines = decode(Files.readAllBytes(file)).lines().toList();
    List<Assignment> assignments = new ArrayList<>();
    int next = 0;
    while (next < lines.size()) {
      int first = next++;
      if (NO_ASSIGNMENT.matcher(lines.get(first)).matches()) {
        continue;
      }
      while (next < lines.size() && isContinued(lines.get(next - 1))) {
        next++;
      }
      String source = String.join("\n", lines.subList(first, next));
      assignments.addAll(parse(file + ", line " + (first + 1), source));
    }
    return assignments;
  }

  private static String decode(byte[] bytes) throws CharacterCodingException {
    ByteBuffer input = ByteBuffer.wrap(bytes);
    char mark = bytes.length < 2 ? 0 : input.getChar(0);
    String text =
        (mark == 0xFEFF || mark == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .replaceWith(UNDECODABLE)
            .decode(input)
            .toString();
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }

  private static boolean isContinued(String line) {
    return line.replace("\\\\", "").endsWith("\\");
  }

  private static List<Assignment> parse(String origin, String source) throws IOException {
    Properties parsed = new Properties();
    try {
      parsed.load(new StringReader(source));
    } catch (IllegalArgumentException e) {
      String key = source.strip().split("[=:\\s]", 2)[0];
      throw new StartException(
          "%s: %s: \\u must be followed by four hex digits; write \\\\ for a backslash"
              .formatted(origin, key),
          e);
    }
    return assignments(origin, parsed, source);
  }

  static List<Assignment> assignments(String origin, Properties properties, String source) {
    return properties.stringPropertyNames().stream()
        .map(key -> new Assignment(origin, key, properties.getProperty(key).strip(), source))
        .toList();
  }
}
