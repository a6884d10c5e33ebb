package io.polarj.server.config;

import io.polarj.platform.disk.ByteSize;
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
import java.util.regex.Matcher;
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

  private static final Pattern HEADER = Pattern.compile("(?s)[\\h\f]*\\[([^\\]]*)\\].*");

  /** The assignments below a {@code [header]}. The first section of a file has no header. */
  record Section(String origin, String header, List<Assignment> assignments) {}

  private SettingsFile() {}

  /** All assignments, whatever their section. */
  static List<Assignment> read(Path file) throws IOException {
    return sections(file, text(file)).stream()
        .flatMap(section -> section.assignments().stream())
        .toList();
  }

  static List<Assignment> readIfPresent(Path file) throws IOException {
    return Files.notExists(file) ? List.of() : read(file);
  }

  static String text(Path file) throws IOException {
    if (Files.size(file) > MAX_BYTES) {
      throw new StartException(file + " exceeds the limit of " + ByteSize.format(MAX_BYTES));
    }
    return decode(Files.readAllBytes(file));
  }

  static List<Section> sections(Path file, String text) throws IOException {
    List<String> lines = text.lines().toList();
    List<Section> sections = new ArrayList<>();
    sections.add(new Section(file.toString(), "", new ArrayList<>()));
    int next = 0;
    while (next < lines.size()) {
      int first = next++;
      String origin = file + ", line " + (first + 1);
      if (NO_ASSIGNMENT.matcher(lines.get(first)).matches()) {
        Matcher header = HEADER.matcher(lines.get(first));
        if (header.matches()) {
          sections.add(new Section(origin, header.group(1).strip(), new ArrayList<>()));
        }
        continue;
      }
      while (next < lines.size() && isContinued(lines.get(next - 1))) {
        next++;
      }
      String source = String.join("\n", lines.subList(first, next));
      sections.getLast().assignments().addAll(parse(origin, source));
    }
    return sections;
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
