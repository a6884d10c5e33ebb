package io.polarj.engine.lsm.level;

import io.polarj.engine.lsm.block.ExtentInfo;
import io.polarj.engine.lsm.extent.Extent;
import io.polarj.engine.lsm.extent.SortedRun;
import io.polarj.engine.lsm.extent.TreeLocation;
import io.polarj.engine.lsm.level.ManifestEntry.State;
import java.nio.BufferUnderflowException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The difference between two contents of a manifest. Apply it to the levels from L0 down, so that
 * an extent that has moved keeps its cached blocks. Used once.
 */
final class ShapeDelta {
  private final TreeLocation tree;
  private final Set<Long> changedIds;
  private final List<ManifestEntry> entered;
  private final Set<State> changedStates = EnumSet.noneOf(State.class);

  /** The extents that have left the levels so far, by id. */
  private final Map<Long, Extent> departed = new HashMap<>();

  ShapeDelta(TreeLocation tree, ManifestContent before, ManifestContent after) {
    this.tree = tree;
    changedIds = after.changedSince(before);
    entered = after.entries(changedIds);
    entered.forEach(entry -> changedStates.add(entry.state()));
    before.entries(changedIds).forEach(entry -> changedStates.add(entry.state()));
  }

  boolean keeps(long id) {
    return !changedIds.contains(id);
  }

  /** The entries that are new in one of the states. */
  Stream<ManifestEntry> entering(Predicate<State> states) {
    return entered.stream().filter(entry -> states.test(entry.state()));
  }

  /** Returns the runs, newest first. */
  List<SortedRun> applyToLevel0(List<SortedRun> runs) {
    List<Extent> before = runs.stream().flatMap(run -> run.extents().stream()).toList();
    Map<Long, List<Extent>> flushes = new TreeMap<>(Comparator.reverseOrder());
    for (Extent extent : extentsAfter(State.LEVEL_0, before)) {
      flushes.computeIfAbsent(extent.info().run(), _ -> new ArrayList<>()).add(extent);
    }
    return flushes.values().stream().map(SortedRun::new).toList();
  }

  /** An unchanged level is shared. A changed one is nearly in order, so its sort is linear. */
  SortedRun applyTo(State level, SortedRun run) {
    return changedStates.contains(level) ? new SortedRun(extentsAfter(level, run.extents())) : run;
  }

  private List<Extent> extentsAfter(State level, List<Extent> before) {
    List<Extent> after = new ArrayList<>(before.size() + entered.size());
    for (Extent extent : before) {
      if (keeps(extent.id())) {
        after.add(extent);
      } else {
        departed.put(extent.id(), extent);
      }
    }
    entering(state -> state == level).map(this::extent).forEach(after::add);
    return after;
  }

  private Extent extent(ManifestEntry entry) {
    Extent moved = departed.get(entry.id());
    try {
      return moved != null
          ? moved
          : new Extent(tree, entry.id(), ExtentInfo.decode(entry.description()), entry.pageNos());
    } catch (BufferUnderflowException e) {
      throw tree.corrupt("the description of extent " + entry.id() + " is malformed");
    }
  }
}
