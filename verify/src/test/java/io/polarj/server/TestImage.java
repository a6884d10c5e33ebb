package io.polarj.server;

import static java.util.stream.Collectors.joining;

import io.polarj.server.cluster.JavaCommand;
import io.polarj.testbed.site.Sandbox;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Stands in for the image inside a {@link Sandbox}: its user and its directories as the
 * Containerfile defines them, and its programs. Their {@code polarj} runs the code under test.
 */
@NullMarked
final class TestImage {
  static final String HOME = "/opt/polarj";
  static final String VOLUME = "/var/lib/polarj";

  private final String containerfile = Files.readString(Path.of("../deploy/image/Containerfile"));
  private final Path files;

  TestImage(Path root) throws IOException, InterruptedException {
    files = root.resolve("image");
    for (String command : find("(install -d [^\\\\\\n]*)")) {
      Program.run(command.replace(" /", " " + files + "/").split(" "));
    }
    Program.run("install", "-D", "../deploy/image/entrypoint", program("entrypoint"));
    Program.run("cp", "-aT", "../bin", program(""));
    Files.writeString(
        Path.of(program("polarj")),
        JavaCommand.tool(List.of()).stream()
            .collect(joining("' '", "#!/bin/sh\nexec '", "' \"$@\"")));
    Program.run("chmod", "a+rx", root.toString());
    Program.run("chmod", "-R", "a+rX", files.toString());
    reveal(root);
  }

  private List<String> find(String regex) {
    return Pattern.compile(regex).matcher(containerfile).results().map(TestImage::group).toList();
  }

  private static String group(MatchResult match) {
    return match.group(1);
  }

  /** Where a path of the image is. */
  Path path(String inImage) {
    return Path.of(files + inImage);
  }

  String program(String name) {
    return path(HOME).resolve("bin").resolve(name).toString();
  }

  /** Makes a command run as the image's user, without capabilities. */
  ProcessBuilder asUser(List<String> prefix, List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(prefix));
    builder.command().addAll(List.of("setpriv", "--clear-groups", "--no-new-privs"));
    builder.command().add("--reuid=" + find("\\nUSER (\\d+)").getFirst());
    builder.command().add("--regid=" + find("\\nUSER \\d+:(\\d+)").getFirst());
    builder.command().addAll(command);
    builder.environment().put("PATH", program("") + ":" + System.getenv("PATH"));
    builder.environment().put("HOME", path(VOLUME).toString());
    return builder.directory(files.toFile());
  }

  /**
   * What Docker does for a named volume whenever it creates a container, even for a read-only
   * mount: an empty volume gets the owner and mode of the image's directory, unless the mount has
   * {@code nocopy}.
   */
  void attach(Path volume, String mountPoint, boolean nocopy)
      throws IOException, InterruptedException {
    try (Stream<Path> content = Files.list(Files.createDirectories(volume))) {
      if (content.findAny().isEmpty() && !nocopy && Files.exists(path(mountPoint))) {
        Program.run("chown", "--reference=" + path(mountPoint), volume.toString());
        Program.run("chmod", "--reference=" + path(mountPoint), volume.toString());
      }
    }
  }

  /**
   * The class path may lie in a private home directory, and the class caches depend on its names.
   * In the sandbox's mount namespace, each private ancestor is therefore covered by a public
   * directory that has only the needed entries.
   */
  private static void reveal(Path root) throws IOException, InterruptedException {
    Set<Path> needed = new TreeSet<>();
    addWithAncestors(root.toRealPath(), needed);
    List<String> entries = new ArrayList<>(List.of(System.getProperty("java.home")));
    entries.addAll(List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)));
    for (Path entry : entries.stream().map(Path::of).filter(Files::exists).toList()) {
      addWithAncestors(entry.toAbsolutePath().normalize(), needed);
      addWithAncestors(entry.toRealPath(), needed);
      if (Files.isDirectory(entry)) {
        try (Stream<Path> content = Files.list(entry.toRealPath())) {
          content.forEach(needed::add);
        }
      }
    }
    // Children first, so that covering a parent carries their mounts along.
    for (Path directory : List.copyOf(needed).reversed()) {
      if (Files.isDirectory(directory)
          && !Files.getPosixFilePermissions(directory)
              .contains(PosixFilePermission.OTHERS_EXECUTE)) {
        cover(
            directory,
            needed.stream().filter(path -> directory.equals(path.getParent())).toList(),
            root);
      }
    }
  }

  private static void addWithAncestors(Path entry, Set<Path> paths) {
    for (Path path = entry; path != null; path = path.getParent()) {
      paths.add(path);
    }
  }

  /** The mount points are in a tmpfs, so that nothing is mounted below a directory on disk. */
  private static void cover(Path directory, List<Path> entries, Path root)
      throws IOException, InterruptedException {
    Path cover = Files.createTempDirectory(root, "cover");
    Program.run("mount", "-t", "tmpfs", "-o", "mode=755", "none", cover.toString());
    for (Path entry : entries) {
      Path point = cover.resolve(entry.getFileName());
      Path created =
          Files.isDirectory(entry) ? Files.createDirectory(point) : Files.createFile(point);
      Program.run("mount", "--rbind", entry.toString(), created.toString());
    }
    Program.run("mount", "--no-mtab", "--move", cover.toString(), directory.toString());
  }
}
