package io.polarj.server.sql;

import io.polarj.server.config.StartException;
import java.io.IOException;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** The interactive prompt. Its history stays in memory, because statements may hold passwords. */
final class Prompt {
  private Prompt() {}

  static void run(SqlClient client) throws IOException {
    try (Terminal terminal = TerminalBuilder.builder().dumb(true).build()) {
      terminal.handle(Terminal.Signal.INT, _ -> client.cancel());
      terminal.writer().println("End a statement with ; or \\G. Ctrl-C cancels it, Ctrl-D exits.");
      LineReader reader =
          LineReaderBuilder.builder()
              .terminal(terminal)
              .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
              .option(LineReader.Option.INSERT_TAB, true)
              .build();
      ScriptSplitter splitter = client.newSplitter();
      while (readAndRun(reader, splitter, client)) {
        if (!client.isConnected()) {
          throw new StartException("the connection was lost; run `polarj sql` again");
        }
      }
    }
  }

  /** Returns false when the user exits. */
  private static boolean readAndRun(LineReader reader, ScriptSplitter splitter, SqlClient client) {
    try {
      String input = reader.readLine(splitter.isIdle() ? "polarj> " : "     -> ");
      if (splitter.isIdle() && input.strip().matches("(?i)(exit|quit|\\\\q);?")) {
        return false;
      }
      for (String line : input.split("\n", -1)) {
        client.run(splitter.add(line));
      }
      return true;
    } catch (UserInterruptException _) {
      splitter.finish();
      return true;
    } catch (EndOfFileException _) {
      return false;
    }
  }
}
