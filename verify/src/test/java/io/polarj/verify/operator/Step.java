package io.polarj.verify.operator;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * One kind of operator action.
 *
 * @param forms its equivalent commands and routes. A command lists the options that the action
 *     generates, as in {@code ctl lost --force}.
 */
@NullMarked
record Step(Theme theme, int weight, List<String> forms, Action action) {
  /** A history concentrates on a few themes, so that its steps meet. */
  enum Theme {
    ALWAYS,
    VOLUMES,
    FILES,
    BACKUPS,
    STANDBYS,
    NODES,
    STORAGE
  }

  /** Chooses the arguments, makes the call, and updates the expected state if it is accepted. */
  interface Action {
    void run(Estate estate, Call call) throws IOException, SQLException, InterruptedException;
  }

  /** Ends a step that has changed nothing yet. */
  static final class NotApplicable extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  static List<Step> all() {
    return Stream.of(
            ClusterSteps.STEPS,
            InstanceSteps.STEPS,
            VolumeSteps.STEPS,
            FileSteps.STEPS,
            BackupSteps.STEPS,
            StorageSteps.STEPS)
        .flatMap(List::stream)
        .toList();
  }

  static Step of(Theme theme, int weight, Action action, String... forms) {
    return new Step(theme, weight, List.of(forms), action);
  }

  static void require(boolean applicable) {
    if (!applicable) {
      throw new NotApplicable();
    }
  }

  static boolean isRoute(String form) {
    return form.matches("[A-Z]+ /.*");
  }

  /** A form without its options. */
  static String name(String form) {
    return form.split(" -", 2)[0];
  }

  static List<String> options(String form) {
    return Stream.of(form.split(" ")).filter(word -> word.startsWith("-")).toList();
  }

  /** A form's name, and that name with each of its options. */
  static Stream<String> features(String form) {
    return Stream.concat(
        Stream.of(name(form)), options(form).stream().map(option -> name(form) + " " + option));
  }
}
