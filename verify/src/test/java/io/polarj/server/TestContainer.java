package io.polarj.server;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.testbed.site.SiteHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a container's commands as the image's user, in the network namespace of a {@link SiteHost}
 * and under the container's host name. The mount points in a command are replaced by directories.
 */
@NullMarked
record TestContainer(
    TestImage image,
    SiteHost machine,
    String hostName,
    Map<String, Path> mounts,
    Map<String, String> environment) {
  ProcessBuilder command(Iterable<JsonNode> words) {
    List<String> enter = new ArrayList<>(List.of("ip", "netns", "exec", machine.name()));
    enter.addAll(List.of("unshare", "--uts", "sh", "-c", "hostname $0 && exec \"$@\"", hostName));
    List<String> line = new ArrayList<>();
    words.forEach(word -> line.add(expand(word.asText())));
    ProcessBuilder builder = image.asUser(enter, line);
    builder.environment().putAll(environment);
    builder.environment().put("POLARJ_DATA", expand(TestImage.VOLUME + "/data"));
    return builder;
  }

  /** Kubernetes and Compose both read two dollar signs as one. */
  private String expand(String word) {
    return Pattern.compile(TestImage.HOME + "|" + String.join("|", mounts.keySet()))
        .matcher(word.replace("$$", "$"))
        .replaceAll(path ->
            Matcher.quoteReplacement(
                "" + mounts.getOrDefault(path.group(), image.path(path.group()))));
  }

  boolean passes(Iterable<JsonNode> probe) throws IOException, InterruptedException {
    return command(probe).inheritIO().start().waitFor() == 0;
  }
}
