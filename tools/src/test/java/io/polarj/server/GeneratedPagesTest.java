package io.polarj.server;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.Repository;
import io.polarj.server.config.Keys;
import io.polarj.server.config.Setting;
import io.polarj.server.config.Settings;
import io.polarj.sql.bind.validate.BuiltInFunctions;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * The generated pages of the manual match the code. Each has an introduction, a marker, and then
 * the generated text, which this test rewrites if the property {@code polarj.regenerate} is true.
 */
class GeneratedPagesTest {
  private static final String MARKER =
      "<!-- The rest of this page is generated. To update it, run docs/regenerate. -->\n\n";
  private static final Pattern DURATION_UNIT = Pattern.compile("a duration \\((\\w+)");

  @Test
  void theCommandReferenceIsCurrent() throws IOException {
    String reference = CommandReference.of(new CommandLine(PolarJ.class));

    assertThat(reference).contains("`branch list`").doesNotContain("branch serve");
    check("docs/reference/COMMANDS.md", wrapped(reference.lines()));
  }

  @Test
  void theListOfFunctionsIsCurrent() throws IOException {
    String scalar =
        BuiltInFunctions.scalar().stream()
            .collect(groupingBy(name -> name.charAt(0), TreeMap::new, toList()))
            .values()
            .stream()
            .map(GeneratedPagesTest::paragraph)
            .collect(joining("\n"));

    assertThat(BuiltInFunctions.scalar()).contains("IF", "ST_X").doesNotContain("ST_AREA", "DIV");
    check(
        "docs/reference/FUNCTIONS.md",
        String.join(
            "\n",
            "## Scalar functions\n",
            scalar,
            "## Aggregate functions\n",
            paragraph(BuiltInFunctions.aggregate()),
            "## Window functions\n",
            paragraph(BuiltInFunctions.window())));
  }

  @Test
  void theSettingsReferenceIsCurrent() throws IOException {
    // Some defaults follow other settings, and so differ from their declarations.
    Properties defaults = new Properties();
    defaults.load(new StringReader(Settings.describe()));
    check(
        "docs/reference/SETTINGS.md",
        wrapped(Keys.all().stream().map(key -> line(key, defaults.getProperty(key.name())))));
  }

  /** Names the choices of a setting and the unit of a plain number, but not its range. */
  private static String line(Setting<?> setting, String value) {
    String allowed = setting.type().allowed();
    Matcher duration = DURATION_UNIT.matcher(allowed);
    String note = "";
    if (duration.lookingAt() && value.matches("\\d+")) {
      note = " (" + duration.group(1) + ")";
    } else if (!allowed.matches("(an?|the) .*|on or off")) {
      note = " (" + allowed + ")";
    }
    return "- `%s=%s`%s: %s".formatted(setting.name(), value, note, setting.description());
  }

  /** Wraps list items at 100 columns, with a hanging indent. */
  private static String wrapped(Stream<String> items) {
    return items
        .map(item -> {
          int indent = item.indexOf('-') + 2;
          String text =
              item.substring(indent).replaceAll("(.{1," + (100 - indent) + "})(?: |$)", "$1\n");
          return item.substring(0, indent) + text.indent(indent).stripLeading();
        })
        .collect(joining());
  }

  /** Lists the names, wrapped at 100 columns. */
  private static String paragraph(List<String> names) {
    String line = names.stream().map(name -> "`" + name + "`").collect(joining(", "));
    return line.replaceAll("(.{1,100})(?: |$)", "$1\n");
  }

  private static void check(String path, String generated) throws IOException {
    Path page = Repository.root().resolve(path);
    String text = Files.readString(page);
    assertThat(text).as(path).contains(MARKER);
    String expected = text.substring(0, text.indexOf(MARKER)) + MARKER + generated;
    if (Boolean.getBoolean("polarj.regenerate")) {
      Files.writeString(page, expected);
    }
    assertThat(page).as("%s is out of date: run docs/regenerate", path).hasContent(expected);
  }
}
