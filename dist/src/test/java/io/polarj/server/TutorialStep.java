package io.polarj.server;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A shell command from a {@code console} block of the manual, and the output shown below it. */
@NullMarked
record TutorialStep(String command, String shown) {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```console\n(.*?)^```");

  /** A prompt, one line or a here-document, and the lines up to the next prompt. */
  private static final Pattern STEP =
      Pattern.compile("(?m)^\\$ (.*<<'(\\w+)'\n(?:.*\n)*?\\2|.*)\n((?:(?!\\$ ).*\n)*)");

  private static final String OMISSION = "...";

  static List<TutorialStep> parse(String page) {
    return BLOCK
        .matcher(page)
        .results()
        .flatMap(block -> STEP.matcher(block.group(1)).results())
        .map(step -> new TutorialStep(step.group(1), step.group(3)))
        .toList();
  }

  /** An omission stands for part of a line or, on a line of its own, for any number of lines. */
  boolean shows(String output) {
    return output.matches(shown.lines().map(TutorialStep::regex).collect(joining("", "", "\n*")));
  }

  private static String regex(String line) {
    if (line.equals(OMISSION)) {
      return "(?:.*\n)*";
    }
    return Stream.of(line.split(Pattern.quote(OMISSION), -1))
        .map(Pattern::quote)
        .collect(joining(".*", "", "\n"));
  }
}
