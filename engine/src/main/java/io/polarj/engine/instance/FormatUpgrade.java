package io.polarj.engine.instance;

import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.kernel.Kernel;
import io.polarj.platform.FormatLevel;

/**
 * Raises a database's format level. The level is a field of a page, so redo carries it to replicas,
 * standbys, backups and branches before anything that is written under it.
 */
final class FormatUpgrade {
  private FormatUpgrade() {}

  static void raise(Kernel kernel, Dictionary dictionary, FormatLevel level) {
    if (kernel.formatLevel().atLeast(level)) {
      return;
    }
    dictionary.markLeveled();
    kernel.writeFormatLevel(level);
  }
}
