package io.polarj.server.command;

import io.polarj.server.config.InstanceDirectory;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options {@code --data} and {@code --instance}, of a command that works on one database. */
@NullMarked
public final class DatabaseOption {
  @Mixin private final DataOption data = new DataOption();

  @Option(
      names = "--instance",
      paramLabel = "NAME",
      description = "The database instance (default: db).")
  private @Nullable String instance;

  /** The data directory of the instance. */
  public Path path() {
    return instance == null
        ? data.ofAnyInstance()
        : InstanceDirectory.select(data.path(), instance);
  }

  public boolean namesInstance() {
    return instance != null;
  }
}
