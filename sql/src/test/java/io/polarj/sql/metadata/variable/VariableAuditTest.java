package io.polarj.sql.metadata.variable;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * No variable and no sql_mode flag is accepted and then ignored without being documented as such.
 */
class VariableAuditTest {
  private static final Pattern DECLARATION =
      Pattern.compile("(\\w+) =\\s*\\w+\\(\\s*(?:[\\w.<>]+\\(\\s*)?\"(\\w+)\"");

  private static String sources(boolean declarations) throws IOException {
    StringBuilder text = new StringBuilder();
    try (Stream<Path> files = Files.walk(Path.of("src/main"))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        if (file.getParent().endsWith("metadata/variable") == declarations) {
          text.append(Files.readString(file));
        }
      }
    }
    return text.toString();
  }

  @Test
  void serverReadsEveryImplementedVariable() throws IOException {
    String server = sources(false);
    String declarations = sources(true);
    Set<String> read =
        DECLARATION
            .matcher(declarations)
            .results()
            .filter(match ->
                server.contains("Variables." + match.group(1))
                    || declarations.contains(".get(" + match.group(1) + ")"))
            .map(match -> match.group(2))
            .collect(Collectors.toSet());
    // An assignment to a character set changes the linked collation, which is what the server
    // reads.
    assertThat(
            names(SystemVariable.Support.IMPLEMENTED)
                .filter(name ->
                    !read.contains(name)
                        && !read.contains(name.replace("character_set", "collation"))))
        .isEmpty();
  }

  @Test
  void everyUnreadFlagIsDocumented() throws IOException {
    String server = sources(false);
    String page = Files.readString(Path.of("../docs/users/COMPATIBILITY.md"));
    Stream<String> unreadFlags =
        Stream.of(SqlMode.values())
            .filter(flag ->
                flag.implied().isEmpty()
                    && !SqlModes.of(flag).strict()
                    && !server.contains("SqlMode." + flag))
            .map(SqlMode::name);
    assertThat(unreadFlags.filter(name -> !page.contains(name))).isEmpty();
  }

  @Test
  void noDeclaredVariableIsAlsoListedAsUnused() {
    assertThat(UnusedVariables.ALL)
        .allSatisfy(unused -> assertThat(VariableCatalog.require(unused.name())).isSameAs(unused));
  }

  private static Stream<String> names(SystemVariable.Support support) {
    return VariableCatalog.all().stream()
        .filter(variable -> variable.support() == support)
        .map(SystemVariable::name);
  }
}
