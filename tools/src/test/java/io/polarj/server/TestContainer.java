package io.polarj.server;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.server.cluster.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a container's commands in the network namespace of a {@link TestHost}, under the container's
 * host name. There is no image: the mount points in a command are replaced by directories.
 */
@NullMarked
record TestContainer(
    TestHost machine, String hostName, Map<String, Path> mounts, Map<String, String> environment) {
  private static final String HOME = "/opt/polarj";

  /** Creates the stand-in for the image's programs, next to the machines' directories. */
  static void installPrograms(Path root) throws IOException, InterruptedException {
    Program.run("cp", "-a", "../bin", root.toString());
    String java = JavaCommand.tool(List.of()).stream().collect(Collectors.joining("' '", "'", "'"));
    Path polarj =
        Files.writeString(root.resolve("bin/polarj"), "#!/bin/sh\nexec " + java + " \"$@\"\n");
    Files.setPosixFilePermissions(polarj, PosixFilePermissions.fromString("rwx------"));
  }

  ProcessBuilder command(Iterable<JsonNode> words) {
    List<String> line = new ArrayList<>(List.of("ip", "netns", "exec", machine.name));
    line.addAll(List.of("unshare", "--uts", "sh", "-c", "hostname $0 && exec \"$@\"", hostName));
    words.forEach(word -> line.add(expand(word.asText())));
    ProcessBuilder builder = new ProcessBuilder(line);
    builder.environment().putAll(environment);
    builder.environment().put("POLARJ_DATA", expand("/var/lib/polarj/data"));
    builder.environment().put("PATH", expand(HOME) + "/bin:" + System.getenv("PATH"));
    return builder;
  }

  /** Kubernetes and Compose both read two dollar signs as one. */
  private String expand(String word) {
    return Pattern.compile(HOME + "|" + String.join("|", mounts.keySet()))
        .matcher(word.replace("$$", "$"))
        .replaceAll(path ->
            Matcher.quoteReplacement(
                "" + mounts.getOrDefault(path.group(), machine.data.getParent())));
  }

  boolean passes(Iterable<JsonNode> probe) throws IOException, InterruptedException {
    return command(probe).inheritIO().start().waitFor() == 0;
  }
}
