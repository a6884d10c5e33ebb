package io.polarj.sql.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** An installed command-line program with its leading arguments. Its files go to a directory. */
record Tool(Path directory, List<String> command) {
  /** Skips the test if the program is not on the PATH. */
  static Tool of(Path directory, String... command) {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
            .anyMatch(folder -> Files.isExecutable(Path.of(folder, command[0]))),
        command[0] + " is not installed");
    return new Tool(directory, List.of(command));
  }

  /** mariadb or mariadb-dump as root. */
  static Tool mariadb(Path directory, String program, int port) {
    return of(
        directory,
        program,
        "--no-defaults",
        "--host=127.0.0.1",
        "--port=" + port,
        "--user=root",
        "--default-character-set=utf8mb4");
  }

  ProcessBuilder builder(String... arguments) {
    ProcessBuilder builder =
        new ProcessBuilder(Stream.concat(command.stream(), Stream.of(arguments)).toList());
    builder.environment().put("HOME", directory.toString());
    return builder.directory(directory.toFile()).redirectErrorStream(true);
  }

  String run(String... arguments) throws IOException, InterruptedException {
    return feed("", arguments);
  }

  /** Returns the output and the error output of a run that must succeed. */
  String feed(String input, String... arguments) throws IOException, InterruptedException {
    Path in = Files.writeString(directory.resolve("input"), input);
    Path out = directory.resolve("output");
    Process process =
        builder(arguments).redirectInput(in.toFile()).redirectOutput(out.toFile()).start();
    try {
      assertThat(process.waitFor(3, TimeUnit.MINUTES)).as("%s has ended", command).isTrue();
    } finally {
      process.destroyForcibly();
    }
    String printed = new String(Files.readAllBytes(out), StandardCharsets.UTF_8);
    assertThat(process.exitValue()).as("%s printed: %s", command, printed).isZero();
    return printed;
  }
}
