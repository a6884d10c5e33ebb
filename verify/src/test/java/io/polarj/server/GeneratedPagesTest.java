package io.polarj.server;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.Repository;
import io.polarj.server.config.Keys;
import io.polarj.server.config.Setting;
import io.polarj.server.config.Settings;
import io.polarj.server.config.Subject;
import io.polarj.sql.bind.validate.BuiltInFunctions;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.SystemVariable.Support;
import io.polarj.sql.metadata.variable.VariableCatalog;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;

/**
 * The generated pages of the manual match the code. Each has an introduction, a marker, and then
 * the generated text, which this test rewrites if the property {@code polarj.regenerate} is true.
 */
class GeneratedPagesTest {
  private static final String MARKER =
      "<!-- The rest of this page is generated. To update it, run docs/regenerate. -->\n\n";
  private static final CommandReference COMMANDS =
      new CommandReference(new CommandLine(PolarJ.class));

  @Test
  void theCommandIndexIsCurrent() throws IOException {
    String index = COMMANDS.index("commands");

    assertThat(index).contains("`branch list`").doesNotContain("branch serve");
    check("docs/reference/COMMANDS.md", index);
  }

  @Test
  void thePageOfEachCommandIsCurrent() throws IOException {
    Path folder = Files.createDirectories(Repository.root().resolve("docs/reference/commands"));
    Map<String, String> pages = COMMANDS.pages();

    assertThat(pages.get("backup.md")).contains("## backup prune", "`--keep ", "`--dry-run`");
    for (Map.Entry<String, String> page : pages.entrySet()) {
      String title = "# polarj " + page.getKey().replace(".md", "") + "\n\n";
      checkContent(folder.resolve(page.getKey()), title + MARKER + page.getValue());
    }
    assertThat(folder.toFile().list())
        .as("delete the page of a removed command")
        .containsExactlyInAnyOrderElementsOf(pages.keySet());
  }

  @Test
  void everyArgumentHasHelpAndALabel() {
    List<String> unexplained =
        COMMANDS
            .commands()
            .flatMap(command ->
                CommandReference.arguments(command).stream()
                    .filter(argument -> !isExplained(argument))
                    .map(argument -> command.qualifiedName() + " " + argument.paramLabel()))
            .toList();

    assertThat(unexplained).as("give these a description and a paramLabel").isEmpty();
  }

  @Test
  void commandsAtEveryDepthPrintTheVersionAndTheirHelp() {
    String version = Tool.run("--version").done().out();
    for (String command : List.of("backup", "ctl snapshot list", "container", "sim", "bench hop")) {
      assertThat(Tool.run(command.split(" "), "--version").done().out()).isEqualTo(version);
    }
    assertThat(Tool.run("sim", "--help").done().out()).startsWith("Usage: polarj sim");
    assertThat(COMMANDS.commands().filter(command -> command.version().length == 0)).isEmpty();
    assertThat(
            COMMANDS
                .commands()
                .filter(command -> command.findOption("--version") == null)
                .map(command -> command.qualifiedName()))
        .isEmpty();
  }

  /** Without a label, picocli shows the name of the field in angle brackets. */
  private static boolean isExplained(ArgSpec argument) {
    return !String.join("", argument.description()).isBlank()
        && (argument.arity().max() == 0 || !argument.paramLabel().startsWith("<"));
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

    assertThat(BuiltInFunctions.scalar()).contains("IF", "ST_X").doesNotContain("DIV");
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
  void theListOfVariablesIsCurrent() throws IOException {
    check(
        "docs/reference/VARIABLES.md",
        String.join(
            "\n",
            variables("In effect", variable -> variable.support() == Support.IMPLEMENTED),
            variables("Advisory", variable -> variable.support() == Support.ADVISORY),
            variables("Without effect", variable -> variable.support() == Support.HARMLESS),
            variables("Default only", variable -> variable.support() == Support.DEFAULT_ONLY),
            variables("Read-only", variable -> variable.support() == Support.READ_ONLY),
            variables("Accepted by SET_VAR", SystemVariable::isHintable),
            variables("Restricted", SystemVariable::isRestricted)));
  }

  private static String variables(String title, Predicate<SystemVariable<?>> listed) {
    return "## "
        + title
        + "\n\n"
        + paragraph(
            VariableCatalog.all().stream()
                .filter(listed)
                .map(SystemVariable::name)
                .sorted()
                .toList());
  }

  @Test
  void theSettingsReferenceIsCurrent() throws IOException {
    // Some defaults follow other settings, and so differ from their declarations.
    Properties defaults = new Properties();
    defaults.load(new StringReader(Settings.describe()));
    check(
        "docs/reference/SETTINGS.md",
        Keys.subjects().stream().map(subject -> section(subject, defaults)).collect(joining("\n")));
  }

  private static String section(Subject subject, Properties defaults) {
    String columns = "| Setting | Default | Meaning | Allowed values |\n|---|---|---|---|\n";
    return subject.settings().stream()
        .map(setting -> row(setting, defaults.getProperty(setting.name())))
        .collect(joining("", "## " + subject.title() + "\n\n" + columns, ""));
  }

  /** Leaves out the lists of units, which the introduction of the page gives. */
  private static String row(Setting<?> setting, String value) {
    String allowed =
        setting.type().allowed().replaceAll(" \\(bytes, [^)]*\\)|, or with ms[^)]*", "");
    return Markdown.row(
        "`" + setting.name() + "`",
        value.isEmpty() ? "" : "`" + value + "`",
        Markdown.text(setting.description()),
        Markdown.text(allowed));
  }

  private static String paragraph(List<String> names) {
    return Markdown.paragraph(names.stream().map(name -> "`" + name + "`").collect(joining(", ")));
  }

  private static void check(String path, String generated) throws IOException {
    Path page = Repository.root().resolve(path);
    String text = Files.readString(page);
    assertThat(text).as(path).contains(MARKER);
    checkContent(page, text.substring(0, text.indexOf(MARKER)) + MARKER + generated);
  }

  private static void checkContent(Path page, String expected) throws IOException {
    if (Boolean.getBoolean("polarj.regenerate")) {
      Files.writeString(page, expected);
    }
    assertThat(page).as("%s is out of date: run docs/regenerate", page).hasContent(expected);
  }
}
