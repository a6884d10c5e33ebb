package io.polarj.server.ctl;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Iterator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Prints responses, once or repeatedly. On a terminal, each refresh replaces the previous output.
 */
final class CtlScreen {
  private static final String CLEAR = "\u001b[H\u001b[2J";
  private final PrintStream out;
  private final boolean json;
  private final boolean terminal;

  @SuppressWarnings("SystemConsoleNull") // JDK 25 returns null without a terminal.
  CtlScreen(PrintStream out, boolean json) {
    this.out = out;
    this.json = json;
    this.terminal = System.console() != null && System.console().isTerminal();
  }

  void show(JsonNode answer, Function<JsonNode, String> text) {
    if (json) {
      try {
        out.println(CtlClient.JSON.writerWithDefaultPrettyPrinter().writeValueAsString(answer));
      } catch (IOException e) {
        throw new StartException("cannot print the response: " + e.getMessage(), e);
      }
    } else {
      out.print(text.apply(answer));
    }
    out.flush();
  }

  /** Polls and prints every second until a response satisfies {@code last}, and returns it. */
  JsonNode watch(
      Supplier<JsonNode> poll, Function<JsonNode, String> text, Predicate<JsonNode> last) {
    return watch(poll.get(), poll, text, last);
  }

  /** The same, beginning with a response that the caller has already received. */
  JsonNode watch(
      JsonNode first,
      Supplier<JsonNode> poll,
      Function<JsonNode, String> text,
      Predicate<JsonNode> last) {
    Iterator<JsonNode> answers = Stream.iterate(first, _ -> poll.get()).iterator();
    Shown shown = new Shown();
    return Repeat.until(
        () -> {
          JsonNode answer = answers.next();
          refresh(answer, text, shown);
          return answer;
        },
        last);
  }

  private void refresh(JsonNode answer, Function<JsonNode, String> text, Shown shown) {
    String now = text.apply(answer);
    if (terminal && !json) {
      out.print(CLEAR);
    }
    if (terminal || json || !now.equals(shown.text)) {
      show(answer, text);
      shown.text = now;
    }
  }

  /** The text that was printed last. */
  private static final class Shown {
    private String text = "";
  }
}
