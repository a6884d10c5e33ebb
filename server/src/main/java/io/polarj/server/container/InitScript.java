package io.polarj.server.container;

import io.polarj.server.config.StartException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A file of {@code docker-entrypoint-initdb.d}. SQL goes through the {@code mysql} client, because
 * such files use its commands, and dumps hold bytes that are not UTF-8.
 *
 * @param command runs the file, whose path is {@code $0}, in bash
 */
@NullMarked
record InitScript(Path file, String command) {
  /** Sourced scripts for the MySQL image expect the function and the array. */
  private static final String PRELUDE =
      """
      set -eo pipefail
      docker_process_sql() {
        MYSQL_PWD=$MYSQL_ROOT_PASSWORD mysql --no-defaults --protocol=tcp --user=root --comments \
          --default-character-set=utf8mb4 --max-allowed-packet=1G --skip-ssl-verify-server-cert \
          ${MYSQL_DATABASE:+"--database=$MYSQL_DATABASE"} "$@"
      }
      mysql=(docker_process_sql)
      """;

  private static final Map<String, String> COMMANDS =
      Map.of(
          ".sh", "if [ -x \"$0\" ]; then \"$0\"; else . \"$0\"; fi",
          ".sql", "docker_process_sql <\"$0\"",
          ".sql.gz", "gzip -dc <\"$0\" | docker_process_sql",
          ".sql.bz2", "bzip2 -dc <\"$0\" | docker_process_sql",
          ".sql.xz", "xz -dc <\"$0\" | docker_process_sql",
          ".sql.zst", "zstd -dc <\"$0\" | docker_process_sql");

  /** In the order of their names. Hidden entries, which a mounted ConfigMap has, are left out. */
  static List<InitScript> list(Path directory, Consumer<String> out) throws IOException {
    if (Files.notExists(directory)) {
      return List.of();
    }
    List<InitScript> scripts = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory.toAbsolutePath())) {
      files
          .filter(file -> !file.getFileName().toString().startsWith("."))
          .sorted()
          .forEachOrdered(file ->
              of(file)
                  .ifPresentOrElse(scripts::add, () -> out.accept("warning: ignoring " + file)));
    }
    for (InitScript script : scripts) {
      if (!Files.isRegularFile(script.file) || !Files.isReadable(script.file)) {
        throw new StartException(
            script.file + " must be a file that the container's user can read");
      }
    }
    return scripts;
  }

  private static Optional<InitScript> of(Path file) {
    return COMMANDS.entrySet().stream()
        .filter(kind -> file.toString().endsWith(kind.getKey()))
        .findAny()
        .map(kind -> new InitScript(file, kind.getValue()));
  }

  /** Returns the exit code. A load may take hours, so only an interrupt ends the wait. */
  int run(Map<String, String> variables) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("bash", "-c", PRELUDE + command, file.toString());
    builder.environment().putAll(variables);
    Process process = builder.inheritIO().redirectInput(new File("/dev/null")).start();
    try {
      return process.waitFor();
    } catch (InterruptedException e) {
      List<ProcessHandle> children = process.descendants().toList();
      process.destroyForcibly();
      children.forEach(ProcessHandle::destroyForcibly);
      throw e;
    }
  }
}
