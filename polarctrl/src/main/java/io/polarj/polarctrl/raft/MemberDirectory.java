package io.polarj.polarctrl.raft;

import io.polarj.platform.disk.PrivateFiles;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.util.FileUtils;

/**
 * An instance's directory: {@value #FILE} with its identity, and Ratis' files in a subdirectory.
 *
 * <p>The member ID is the host's name and a random suffix, chosen when the directory is created. An
 * instance that has lost its directory is therefore a different member, and cannot cast the vote of
 * the one whose log is gone.
 *
 * @param group recorded after Ratis has created its files, and before it exchanges any message
 */
record MemberDirectory(Path path, String member, Optional<StoreGroup> group) {
  static final String FILE = "member.properties";
  private static final String FORMAT = "1";
  private static final SecureRandom RANDOM = new SecureRandom();

  /** Creates the directory if it is missing or empty. Refuses one that has lost some files. */
  static MemberDirectory open(Path path, String host) throws IOException {
    MemberDirectory directory = Files.exists(path.resolve(FILE)) ? read(path) : create(path, host);
    if (!hostOf(directory.member).equals(host)) {
      throw new IOException("it belongs to the host " + hostOf(directory.member));
    }
    if (directory.group.isEmpty()) {
      // Any files here are from an interrupted first start, which has exchanged no message.
      FileUtils.deleteFully(directory.ratisPath());
    } else if (!Files.exists(directory.currentPath(directory.group.get()).resolve("raft-meta"))) {
      throw new IOException("its Raft log is missing");
    }
    return directory;
  }

  /** The group that the directory has joined. Changes nothing. */
  static Optional<StoreGroup> groupIn(Path path) throws IOException {
    return Files.exists(path.resolve(FILE)) ? read(path).group : Optional.empty();
  }

  private static MemberDirectory create(Path path, String host) throws IOException {
    try (Stream<Path> files = Files.list(PrivateFiles.createDirectories(path))) {
      if (files.anyMatch(file -> file.endsWith("ratis"))) {
        throw new IOException("its " + FILE + " is missing");
      }
    }
    String member = host + "@" + HexFormat.of().toHexDigits(RANDOM.nextLong());
    return new MemberDirectory(path, member, Optional.empty()).write();
  }

  private static MemberDirectory read(Path path) throws IOException {
    Properties stored = new Properties();
    try (Reader reader = Files.newBufferedReader(path.resolve(FILE))) {
      stored.load(reader);
      if (!required(stored, "format").equals(FORMAT)) {
        throw new IOException(
            "it has format %s, but this release reads format %s"
                .formatted(stored.getProperty("format"), FORMAT));
      }
      Optional<StoreGroup> group = Optional.empty();
      if (!required(stored, "group").equals("none")) {
        group =
            Optional.of(
                new StoreGroup(
                    Long.parseUnsignedLong(stored.getProperty("group"), 16),
                    List.of(required(stored, "founders").split(",", -1)),
                    Boolean.parseBoolean(required(stored, "awaits.import"))));
      }
      return new MemberDirectory(path, required(stored, "member"), group);
    } catch (IllegalArgumentException e) {
      throw new IOException("its " + FILE + " is damaged: " + e.getMessage(), e);
    }
  }

  private static String required(Properties stored, String key) {
    if (!stored.containsKey(key)) {
      throw new IllegalArgumentException("the key " + key + " is missing");
    }
    return stored.getProperty(key);
  }

  static String hostOf(String member) {
    return member.substring(0, Math.max(0, member.lastIndexOf('@')));
  }

  static long newGroupId() {
    return RANDOM.nextLong();
  }

  static UUID uuid(StoreGroup group) {
    return new UUID(0, group.id());
  }

  /** Records the group durably. */
  MemberDirectory join(StoreGroup joined) throws IOException {
    // Ratis syncs its files, but not the directories that it creates.
    for (Path at = currentPath(joined); !at.equals(path); at = at.getParent()) {
      PrivateFiles.sync(at);
    }
    PrivateFiles.sync(path);
    return new MemberDirectory(path, member, Optional.of(joined)).write();
  }

  private MemberDirectory write() throws IOException {
    Properties stored = new Properties();
    stored.setProperty("format", FORMAT);
    stored.setProperty("member", member);
    stored.setProperty("group", group.map(it -> Long.toHexString(it.id())).orElse("none"));
    group.ifPresent(it -> {
      stored.setProperty("founders", String.join(",", it.founders()));
      stored.setProperty("awaits.import", String.valueOf(it.awaitsImport()));
    });
    StringWriter text = new StringWriter();
    stored.store(text, "Created by PolarJ; do not edit, copy or restore this directory.");
    PrivateFiles.write(path.resolve(FILE), text.toString());
    return this;
  }

  boolean exists() {
    return Files.exists(path.resolve(FILE));
  }

  Path ratisPath() {
    return path.resolve("ratis");
  }

  /** Holds the log segments, the term and the vote. */
  Path currentPath(StoreGroup of) {
    return ratisPath().resolve(uuid(of).toString()).resolve("current");
  }
}
