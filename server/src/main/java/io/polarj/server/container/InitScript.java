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
 */
@NullMarked
record InitScript(Path file) {
  private static final String RUNNABLE = ".*\\.(sh|sql(\\.(gz|bz2|xz|zst))?)";

  /** Runs the file {@code $0}. Sourced scripts for the MySQL image expect all of these names. */
  private static final String RUNNER =
      """
      set -eo pipefail
      mysql_log() {
        local level=$1
        shift
        (($#)) || set -- "$(cat)"
        echo "[$level] $*"
      }
      mysql_note() { mysql_log Note "$@"; }
      mysql_warn() { mysql_log Warn "$@" >&2; }
      mysql_error() { mysql_log ERROR "$@" >&2; exit 1; }
      file_env() {
        local _path=${1}_FILE
        if [ -z "${!_path:-}" ]; then
          export "$1=${!1:-${2:-}}"
        elif [ -z "${!1:-}" ] && [ -r "${!_path}" ]; then
          export "$1=$(<"${!_path}")"
        else
          mysql_error "$_path must name a readable file, and excludes $1"
        fi
        unset "$_path"
      }
      docker_process_sql() {
        MYSQL_PWD=$MYSQL_ROOT_PASSWORD mysql --no-defaults --protocol=tcp --user=root --comments \
          --default-character-set=utf8mb4 --max-allowed-packet=1G --skip-ssl-verify-server-cert \
          ${MYSQL_DATABASE:+"--database=$MYSQL_DATABASE"} "$@"
      }
      mysql=(docker_process_sql)
      docker_process_init_files() {
        local _file
        for _file; do
          case $_file in
            *.sh) if [ -x "$_file" ]; then "$_file"; else . "$_file"; fi ;;
            *.sql) docker_process_sql <"$_file" ;;
            *.sql.gz) gzip -dc <"$_file" | docker_process_sql ;;
            *.sql.bz2) bzip2 -dc <"$_file" | docker_process_sql ;;
            *.sql.xz) xz -dc <"$_file" | docker_process_sql ;;
            *.sql.zst) zstd -dc <"$_file" | docker_process_sql ;;
            *) mysql_warn "ignoring $_file" ;;
          esac
        done
      }
      docker_process_init_files "$0"
      """;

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
    return Optional.of(file).filter(_ -> file.toString().matches(RUNNABLE)).map(InitScript::new);
  }

  /** Returns the exit code. A load may take hours, so only an interrupt ends the wait. */
  int run(Map<String, String> variables) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("bash", "-c", RUNNER, file.toString());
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
