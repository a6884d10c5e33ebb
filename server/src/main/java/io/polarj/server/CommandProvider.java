package io.polarj.server;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;

/** A service with which a module above the server adds subcommands to {@code polarj}. */
@NullMarked
public interface CommandProvider {
  /** Creates the commands, in the order in which the help lists them. */
  List<CommandLine> commands();
}
