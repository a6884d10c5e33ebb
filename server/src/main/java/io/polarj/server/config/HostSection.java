package io.polarj.server.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A section of the {@link TopologyFile}. Its own keys are taken out, and settings remain. */
final class HostSection {
  private static final Pattern HEADER = Pattern.compile("(?i)host\\s+([a-z0-9][\\w.-]{0,62})");
  private static final int MAX_ID = 99;
  private static final int MAX_DISKS = 48;
  private static final ValueType<String> ADDRESS =
      ValueType.host().where(text -> text.matches("[\\w.:-]+"), "without brackets");
  private static final ValueType<String> RACK =
      new ValueType<String>("a name", text -> text, _ -> false)
          .where(text -> text.matches("[\\w./-]{0,100}"), "of letters, digits and . _ - /");
  private static final ValueType<String> ZONE =
      new ValueType<String>("a name", text -> text, _ -> false)
          .where(text -> text.matches("[\\w.-]{1,40}"), "of up to 40 letters, digits and . _ -");
  private static final ValueType<Path> DIRECTORY =
      new ValueType<>("the path of a directory", Path::of, _ -> false);
  private static final ValueType<Set<Host.Role>> ROLES =
      new ValueType<>(
          "some of polarctrl, storage, database and proxy, separated by commas",
          HostSection::roles,
          _ -> false);

  private final SettingsFile.Section section;
  private final List<Assignment> remaining;

  HostSection(SettingsFile.Section section) {
    this.section = section;
    this.remaining = new ArrayList<>(section.assignments());
  }

  /** Removes and parses the key's value. */
  <T> Optional<T> take(String key, ValueType<T> type) {
    List<Assignment> found =
        remaining.stream().filter(each -> each.key().equalsIgnoreCase(key)).toList();
    if (found.size() > 1) {
      throw new StartException(found.getLast().message("given twice; remove one"));
    }
    remaining.removeAll(found);
    return found.stream()
        .findFirst()
        .map(assignment -> {
          String text = assignment.textFor(type, _ -> {});
          try {
            return type.parser().apply(text);
          } catch (IllegalArgumentException e) {
            throw new StartException(
                assignment.message("'" + text + "' must be " + type.allowed()), e);
          }
        });
  }

  List<Assignment> settings() {
    return List.copyOf(remaining);
  }

  Host host() {
    Matcher header = HEADER.matcher(section.header());
    if (!header.matches()) {
      throw error("a section must be [host NAME], with a name of letters, digits and . _ -");
    }
    int id = require("id", ValueType.integer(1, MAX_ID));
    String address =
        require(
            "address",
            ADDRESS.where(text -> !text.matches("[0.:]+"), "and one that other hosts can reach"));
    Set<Host.Role> roles =
        take("roles", ROLES)
            .orElse(EnumSet.of(Host.Role.POLARCTRL, Host.Role.STORAGE, Host.Role.DATABASE));
    return new Host(
        header.group(1),
        id,
        address,
        take("bind", ADDRESS).orElse(address),
        take("zone", ZONE).orElse(""),
        take("rack", RACK).orElse(""),
        roles,
        disks(id, roles.contains(Host.Role.STORAGE)));
  }

  private SortedMap<Integer, Path> disks(int id, boolean storage) {
    SortedMap<Integer, Path> disks = new TreeMap<>();
    for (int disk = 1; disk <= MAX_DISKS; disk++) {
      int node = id * Host.NODES_PER_HOST + disk;
      take("disk." + disk, DIRECTORY).ifPresent(directory -> disks.put(node, directory));
    }
    if (!storage && !disks.isEmpty()) {
      throw error("disks need the role storage");
    }
    if (storage && disks.isEmpty()) {
      disks.put(id * Host.NODES_PER_HOST + 1, Path.of(""));
    }
    return disks;
  }

  private static Set<Host.Role> roles(String text) {
    Set<Host.Role> roles = EnumSet.noneOf(Host.Role.class);
    Arrays.stream(text.toUpperCase(Locale.ROOT).split("[,\\s]+", -1))
        .forEach(word -> roles.add(Host.Role.valueOf(word)));
    return roles;
  }

  private <T> T require(String key, ValueType<T> type) {
    return take(key, type)
        .orElseThrow(() -> error(key + " is missing; it must be " + type.allowed()));
  }

  private StartException error(String problem) {
    return new StartException(section.origin() + ": [" + section.header() + "]: " + problem);
  }
}
