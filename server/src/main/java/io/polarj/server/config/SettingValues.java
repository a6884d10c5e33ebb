package io.polarj.server.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Assignments checked against their declarations. Immutable after construction. */
final class SettingValues {
  private static final Pattern USER_KEY = Pattern.compile("(?is)user\\.(.*)\\.password");
  private static final ValueType<String> PASSWORD = ValueType.text("a password");

  private final Map<String, Assignment> assignments = new LinkedHashMap<>();
  private final Map<String, String> texts = new HashMap<>();
  private final Map<String, String> users = new TreeMap<>(Map.of("root", ""));
  private final List<String> warnings = new ArrayList<>();
  private final HostSizes hostSizes;

  SettingValues(List<Assignment> all) {
    this(all, HostSizes.NONE);
  }

  SettingValues(List<Assignment> all, HostSizes hostSizes) {
    this.hostSizes = hostSizes;
    for (Assignment assignment : all) {
      Assignment earlier = assignments.put(canonical(assignment.key()), assignment);
      if (earlier != null) {
        warnings.add(earlier.message("overridden by " + assignment.origin() + "; remove one"));
      }
    }
    assignments.forEach(this::accept);
  }

  /** Keys ignore letter case; user names do not. */
  static String canonical(String key) {
    Matcher user = USER_KEY.matcher(key);
    return user.matches() ? "user." + user.group(1) + ".password" : key.toLowerCase(Locale.ROOT);
  }

  private void accept(String key, Assignment assignment) {
    Matcher user = USER_KEY.matcher(key);
    if (user.matches()) {
      users.put(user.group(1), checkedText(assignment, PASSWORD));
      return;
    }
    Setting<?> setting = Keys.named(key);
    if (setting == null) {
      throw new StartException(
          assignment.message("unknown setting; `polarj settings` lists the allowed keys"));
    }
    texts.put(key, checkedText(assignment, setting.type()));
  }

  private String checkedText(Assignment assignment, ValueType<?> type) {
    String text = assignment.textFor(type, warnings::add);
    if ((assignment.key() + text).contains(SettingsFile.UNDECODABLE)) {
      throw new StartException(assignment.message("not valid UTF-8; save the file as UTF-8"));
    }
    try {
      var _ = type.parser().apply(text);
    } catch (IllegalArgumentException e) {
      throw new StartException(assignment.message("'" + text + "' must be " + type.allowed()), e);
    }
    return text;
  }

  <T> T get(Setting<T> setting) {
    return setting.type().parser().apply(text(setting));
  }

  String text(Setting<?> setting) {
    String chosen = texts.getOrDefault(setting.name(), hostSizes.texts().get(setting.name()));
    return chosen != null
        ? chosen
        : VolumeDefaults.text(setting, this).orElseGet(() -> ScaledDefaults.text(setting, this));
  }

  boolean isGiven(Setting<?> setting) {
    return texts.containsKey(setting.name());
  }

  /** Checks a rule between two settings. The defaults satisfy it, so one of them has a line. */
  void require(boolean holds, Setting<?> setting, String relation, Setting<?> other) {
    if (!holds) {
      Assignment cause = assignments.getOrDefault(setting.name(), assignments.get(other.name()));
      throw new StartException(
          "%s: %s: '%s' must be %s %s ('%s')"
              .formatted(
                  cause.origin(),
                  setting.name(),
                  text(setting),
                  relation,
                  other.name(),
                  text(other)));
    }
  }

  HostSizes hostSizes() {
    return hostSizes;
  }

  List<Assignment> assignments() {
    return List.copyOf(assignments.values());
  }

  Map<String, String> users() {
    return Collections.unmodifiableMap(users);
  }

  List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Whether a value is a password or, as a JDBC URL may, contains one. */
  static boolean holdPasswords(List<Assignment> assignments) {
    return assignments.stream()
        .anyMatch(each -> !each.value().isEmpty() && isSecret(each.key(), each.value()));
  }

  static boolean isSecret(String key, String value) {
    return (key + "=" + value).toLowerCase(Locale.ROOT).contains("password=")
        || key.endsWith(".token")
        || key.endsWith(".key.command")
        || (key.endsWith(".proxy") && value.contains("@"))
        || key.endsWith(".secret.key");
  }
}
