package io.polarj.sql.lex;

/** The offsets of an optimizer hint comment, including its delimiters. */
public record HintComment(int start, int end) {
  private static final String OPENING = "/*+";
  private static final String CLOSING = "*/";

  /** The comment that follows a token with only white space between them, or null. */
  public static HintComment after(String sql, int tokenEnd) {
    int start = tokenEnd;
    while (start < sql.length() && sql.charAt(start) <= ' ') {
      start++;
    }
    int close = sql.startsWith(OPENING, start) ? sql.indexOf(CLOSING, start + 2) : -1;
    return close < 0 ? null : new HintComment(start, close + CLOSING.length());
  }

  public int bodyStart() {
    return start + OPENING.length();
  }

  public int bodyEnd() {
    return end - CLOSING.length();
  }
}
