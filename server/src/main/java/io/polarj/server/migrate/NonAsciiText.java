package io.polarj.server.migrate;

import io.polarj.server.migrate.Definition.Kind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A definition as its server sends it. The copy recodes some characters beyond ASCII, and
 * information_schema garbles them, so they are compared here without either.
 *
 * @param characterSet the one whose bytes a hexadecimal literal of the text would have
 */
record NonAsciiText(Client server, String text, String characterSet) {
  private static final Pattern RUN = Pattern.compile("[^\\x00-\\x7f\\x{fffd}]+");
  private static final Pattern NOT_COPIED =
      Pattern.compile("(?i)DIRECTORY ?= ?'[^']*'|\\b(FOLLOWS|PRECEDES)\\s+\\S+");

  static NonAsciiText read(Client server, Kind kind, String qualifiedName) {
    String query = "SHOW CREATE " + kind + " " + qualifiedName;
    Map<String, String> row = server.query(query).getFirst();
    String client = row.getOrDefault("character_set_client", "utf8mb4");
    if (row.get(kind.column()) == null) {
      return new NonAsciiText(server, "", client);
    }
    if (!client.startsWith("utf8")) {
      return new NonAsciiText(server, row.get(kind.column()), client);
    }
    byte[] bytes = server.unconverted(query, kind.column());
    return new NonAsciiText(server, new String(bytes, StandardCharsets.UTF_8), "utf8mb4");
  }

  /** The runs of characters that the copy has neither as text nor in hexadecimal. */
  List<String> missingIn(NonAsciiText copy, String database) {
    return RUN.matcher(NOT_COPIED.matcher(text).replaceAll(""))
        .results()
        .map(MatchResult::group)
        .distinct()
        .filter(run -> !database.contains(run) && !copy.text.contains(run))
        .filter(run -> !copy.text.toUpperCase(Locale.ROOT).contains(hex(run)))
        .toList();
  }

  private String hex(String run) {
    return server.value(
        "SELECT HEX(CONVERT(%s USING %s))".formatted(Client.quote(run), Client.name(characterSet)));
  }
}
