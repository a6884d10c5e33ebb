package io.polarj.verify.sim;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The last line of a run: {@code ok} or {@code FAILED}, figures as NAME=NUMBER, and any reason. */
@NullMarked
record Verdict(String line) {
  boolean passed() {
    return line.startsWith("ok ");
  }

  /** Zero if the line lacks it. */
  long figure(String name) {
    Matcher found = Pattern.compile(" " + name + "=(\\d+)").matcher(line);
    return found.find() ? Long.parseLong(found.group(1)) : 0;
  }

  @Override
  public String toString() {
    return line;
  }
}
