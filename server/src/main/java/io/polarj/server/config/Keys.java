package io.polarj.server.config;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The index of all settings. Each subject's class declares the type, default and description of its
 * own. Validation, {@code polarj settings} and docs/reference/SETTINGS.md derive from this index.
 */
@NullMarked
public final class Keys {
  private static final List<Subject> SUBJECTS =
      List.of(
          ClientKeys.SUBJECT,
          DatabaseKeys.SUBJECT,
          BinlogKeys.SUBJECT,
          UndoKeys.SUBJECT,
          LogKeys.SUBJECT,
          FailoverKeys.SUBJECT,
          ReplicaKeys.SUBJECT,
          BackupKeys.SUBJECT,
          VolumeKeys.SUBJECT,
          RaftKeys.SUBJECT,
          CtrlKeys.SUBJECT,
          SwitchKeys.SUBJECT,
          ProcessKeys.SUBJECT);
  private static final Map<String, Setting<?>> BY_NAME =
      all().stream().collect(Collectors.toUnmodifiableMap(Setting::name, setting -> setting));

  private Keys() {}

  static @Nullable Setting<?> named(String name) {
    return BY_NAME.get(name);
  }

  public static List<Subject> subjects() {
    return SUBJECTS;
  }

  public static List<Setting<?>> all() {
    return SUBJECTS.stream().flatMap(subject -> subject.settings().stream()).toList();
  }
}
