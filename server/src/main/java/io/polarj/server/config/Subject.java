package io.polarj.server.config;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The settings of one subject, in the order of their declaration. */
@NullMarked
public final class Subject {
  private final String title;
  private final List<Setting<?>> settings = new ArrayList<>();

  Subject(String title) {
    this.title = title;
  }

  /** Adds a setting. Only the static initializer of the subject's class calls this. */
  <T> Setting<T> declare(String name, ValueType<T> type, String defaultText, String description) {
    Setting<T> setting = new Setting<>(name, type, defaultText, description);
    settings.add(setting);
    return setting;
  }

  /** The heading of these settings in the reference. */
  public String title() {
    return title;
  }

  public List<Setting<?>> settings() {
    return List.copyOf(settings);
  }
}
