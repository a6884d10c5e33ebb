package io.polarj.pfs.volume.fsck;

import io.polarj.pfs.volume.fsck.FsckReport.Cure;
import io.polarj.pfs.volume.fsck.FsckReport.Finding;
import java.util.ArrayList;
import java.util.List;

/** Collects the findings of one run. */
final class Findings {
  private final List<Finding> list = new ArrayList<>();

  void repairable(String what) {
    list.add(new Finding(what, Cure.WHOLE));
  }

  void loss(String what) {
    list.add(new Finding(what, Cure.LOSS));
  }

  void unrepairable(String what) {
    list.add(new Finding(what, Cure.NONE));
  }

  List<Finding> all() {
    return list;
  }
}
