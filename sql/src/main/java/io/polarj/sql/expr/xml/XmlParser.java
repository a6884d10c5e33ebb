package io.polarj.sql.expr.xml;

import io.polarj.sql.expr.xml.XmlNode.Kind;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * Reads XML with MySQL's leniency, which no conforming parser has: a fragment may have several
 * roots, bare text and unquoted attributes. Entity references stay as they are written, and a
 * DOCTYPE is just a tag, so nothing is ever expanded or fetched. Single-use.
 */
@NullMarked
public final class XmlParser {
  private static final int MAX_DEPTH = 256;
  private static final int TOKENS_PER_CHECK = 1 << 14;
  private static final String CDATA_START = "<![CDATA[";
  private static final String CDATA_END = "]]>";

  // The tokens have the names that MySQL's messages use.
  private static final String END = "END-OF-INPUT";
  private static final String NAME = "IDENT";
  private static final String STRING = "STRING";
  private static final String COMMENT = "COMMENT";
  private static final String CDATA = "CDATA";

  /** The fragment is not well-formed. */
  public static final class Malformed extends Exception {
    private static final long serialVersionUID = 1L;

    Malformed(String message) {
      super(message);
    }
  }

  private final String source;
  private final Runnable checkInterrupted;
  private XmlNode current = new XmlNode(Kind.ROOT, "", null, 0);
  private int depth;
  private int position;
  private int tokens;
  private String token = END;
  private int tokenStart;

  /** The content of the last name, string or CDATA section. */
  private String value = "";

  private XmlParser(String source, Runnable checkInterrupted) {
    this.source = source;
    this.checkInterrupted = checkInterrupted;
  }

  /** Returns the root, whose children are the fragment's outermost elements. */
  public static XmlNode parse(String source, Runnable checkInterrupted) throws Malformed {
    return new XmlParser(source, checkInterrupted).fragment();
  }

  private XmlNode fragment() throws Malformed {
    while (position < source.length()) {
      int start = position;
      if (source.charAt(position) != '<') {
        position = indexOrEnd("<", position);
        current.texts.add(new XmlNode.Text(start, source.substring(start, position)));
      } else if (next().equals(CDATA)) {
        current.texts.add(new XmlNode.Text(start, value));
      } else if (!token.equals(COMMENT)) {
        tag(start);
      }
    }
    if (depth > 0) {
      throw malformed("unexpected " + END);
    }
    current.end = position;
    return current;
  }

  private void tag(int start) throws Malformed {
    if (next().equals("'/'")) {
      closingTag();
      return;
    }
    boolean instruction = token.equals("'?'");
    boolean declaration = token.equals("'!'");
    if (instruction || declaration) {
      next();
    }
    expect(NAME, "ident or '/'");
    if (++depth > MAX_DEPTH) {
      throw malformed("more than " + MAX_DEPTH + " nested elements");
    }
    XmlNode element = new XmlNode(Kind.ELEMENT, value, current, start);
    current.children.add(element);
    current = element;
    for (next(); token.equals(NAME) || (declaration && token.equals(STRING)); ) {
      attribute();
    }
    boolean empty = instruction || token.equals("'/'");
    if (empty) {
      expect(instruction ? "'?'" : "'/'", "'?'");
      next();
    }
    expect("'>'", "'>'");
    if (empty || declaration) {
      leave();
    }
  }

  private void attribute() throws Malformed {
    XmlNode attribute = new XmlNode(Kind.ATTRIBUTE, value, current, tokenStart);
    if (next().equals("'='")) {
      if (!next().equals(NAME)) {
        expect(STRING, "ident or string");
      }
      attribute.texts.add(new XmlNode.Text(tokenStart, value));
      attribute.end = position;
      current.attributes.add(attribute);
      next();
    }
  }

  private void closingTag() throws Malformed {
    next();
    expect(NAME, "ident");
    // MySQL compares only the lengths of the names.
    if (depth == 0 || value.length() != current.name.length()) {
      throw malformed(
          "'</%.31s>' unexpected (%s wanted)"
              .formatted(value, depth == 0 ? END : "'</%.31s>'".formatted(current.name)));
    }
    next();
    expect("'>'", "'>'");
    leave();
  }

  private void leave() {
    current.end = position;
    current = Objects.requireNonNull(current.parent);
    depth--;
  }

  private void expect(String expected, String wanted) throws Malformed {
    if (!token.equals(expected)) {
      throw malformed(token + " unexpected (" + wanted + " wanted)");
    }
  }

  private String next() {
    if (++tokens % TOKENS_PER_CHECK == 0) {
      checkInterrupted.run();
    }
    while (position < source.length() && " \t\r\n".indexOf(source.charAt(position)) >= 0) {
      position++;
    }
    tokenStart = position;
    token = position == source.length() ? END : scan(source.charAt(position));
    return token;
  }

  private String scan(char first) {
    if (source.startsWith("<!--", position)) {
      return delimited("<!", "-->", COMMENT);
    }
    if (source.startsWith(CDATA_START, position)) {
      return delimited(CDATA_START, CDATA_END, CDATA);
    }
    if (first == '"' || first == '\'') {
      return delimited(String.valueOf(first), String.valueOf(first), STRING);
    }
    if ("?=/<>!".indexOf(first) >= 0) {
      position++;
      return "'" + first + "'";
    }
    if (!isNameStart(first)) {
      return "unknown token";
    }
    while (position < source.length() && isNamePart(source.charAt(position))) {
      position++;
    }
    value = source.substring(tokenStart, position);
    return NAME;
  }

  /** Without its closing delimiter, the token takes the rest of the source. */
  private String delimited(String opening, String closing, String kind) {
    int end = indexOrEnd(closing, position + opening.length());
    value = source.substring(position + opening.length(), end);
    position = Math.min(source.length(), end + closing.length());
    return kind;
  }

  private int indexOrEnd(String text, int from) {
    int index = source.indexOf(text, from);
    return index < 0 ? source.length() : index;
  }

  private static boolean isNameStart(char character) {
    return character >= 0x80
        || Character.isLetter(character)
        || character == '_'
        || character == ':';
  }

  private static boolean isNamePart(char character) {
    return isNameStart(character)
        || Character.isDigit(character)
        || character == '-'
        || character == '.';
  }

  private Malformed malformed(String reason) {
    long line = source.chars().limit(position).filter(character -> character == '\n').count() + 1;
    int lineStart = Math.max(0, source.lastIndexOf('\n', position - 1));
    return new Malformed(
        "parse error at line %d pos %d: %s".formatted(line, position - lineStart + 1, reason));
  }
}
