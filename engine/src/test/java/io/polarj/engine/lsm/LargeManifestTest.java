package io.polarj.engine.lsm;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.kernel.KernelFormat;
import io.polarj.engine.kernel.KernelSettings;
import io.polarj.engine.kernel.ReplicaKernel;
import io.polarj.engine.lsm.block.BlockCache;
import io.polarj.engine.lsm.block.ExtentInfo;
import io.polarj.engine.lsm.block.IndexCache;
import io.polarj.engine.lsm.block.Keys;
import io.polarj.engine.lsm.extent.SortedRun;
import io.polarj.engine.lsm.extent.TreeLocation;
import io.polarj.engine.lsm.level.Levels;
import io.polarj.engine.lsm.level.Manifest;
import io.polarj.engine.lsm.level.ManifestEntry;
import io.polarj.engine.lsm.level.ManifestEntry.State;
import io.polarj.engine.lsm.level.Shape;
import io.polarj.engine.lsm.level.WriteTotals;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.mtr.PageHooks;
import io.polarj.engine.mtr.TreeLatches;
import io.polarj.engine.recovery.CheckpointParticipant;
import io.polarj.engine.recovery.LogicalListener;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A primary and a replica follow a manifest of synthetic extents, which have no pages. */
class LargeManifestTest {
  private static final KernelSettings SETTINGS =
      new KernelSettings(16L << 20, 4 << 20, 4 << 20, 64 << 20, 90);
  private static final int SPACE = 16;
  private static final long INDEX = 17;

  private final Random random = new Random(1);
  private final Map<Long, ManifestEntry> model = new TreeMap<>();
  private Kernel kernel;
  private ReplicaKernel replicaKernel;
  private Levels primary;
  private Levels replica;
  private long lastId = 1;

  @BeforeEach
  void createTree() {
    FaultyFileSystem files = new FaultyFileSystem();
    KernelFormat.format(files, SETTINGS, 1, 2);
    kernel =
        Kernel.open(
            files,
            SETTINGS,
            new Kernel.Environment(
                CheckpointParticipant.NONE, LogicalListener.NONE, () -> 0, () -> 0));
    replicaKernel = ReplicaKernel.open(files.readOnlyMount(), SETTINGS, LogicalListener.NONE);
    kernel.spaces().create(SPACE);
    Mtr mtr = kernel.begin();
    int root = Manifest.create(mtr, SPACE, INDEX, ManifestEntry.memtable(lastId, 0));
    mtr.commit();
    primary = levels(kernel, kernel.treeLatches(), kernel.hooks(), root);
    replica = levels(replicaKernel, replicaKernel.treeLatches(), replicaKernel.hooks(), root);
  }

  private static Levels levels(MtrSource mtrs, TreeLatches latches, PageHooks hooks, int root) {
    return new Levels(
        new TreeLocation(
            mtrs,
            latches,
            hooks.watches(),
            new LongAdder(),
            new BlockCache(0),
            new IndexCache(0),
            null,
            SPACE,
            root,
            INDEX));
  }

  @AfterEach
  void close() {
    replicaKernel.close();
    kernel.abandon();
  }

  private ManifestEntry extent(State level, int pages, int keyBytes) {
    byte[] key = ByteBuffer.allocate(keyBytes).putLong(random.nextLong()).array();
    ExtentInfo info = new ExtentInfo(random.nextInt(4), 1, 0, 0, 1, 1, 1, key, key, new byte[0]);
    return new ManifestEntry(++lastId, level, IntStream.range(0, pages).toArray(), info.encode());
  }

  private void commit(List<ManifestEntry> added, Map<Long, State> states) {
    primary.manifest().commit(new Manifest.Change(added, states, WriteTotals.NONE));
    added.forEach(entry -> model.put(entry.id(), entry));
    states.forEach((id, state) ->
        model.compute(
            id, (_, old) -> new ManifestEntry(id, state, old.pageNos(), old.description())));
  }

  private List<Shape> shapes() {
    kernel.redo().flush();
    replicaKernel.applyTo(kernel.redo().durableLsn());
    primary.manifestChanged();
    replica.manifestChanged();
    return List.of(primary.shape(), replica.shape());
  }

  private record Listed(long id, int pages) {}

  private void assertMatchesModel(Shape shape) {
    Comparator<ExtentInfo> byKey = Comparator.comparing(ExtentInfo::firstKey, Keys::compare);
    assertThat(listed(shape.level0()))
        .isEqualTo(
            expected(
                State.LEVEL_0,
                Comparator.comparingLong(ExtentInfo::run).reversed().thenComparing(byKey)));
    assertThat(listed(List.of(shape.level1()))).isEqualTo(expected(State.LEVEL_1, byKey));
    assertThat(listed(List.of(shape.level2()))).isEqualTo(expected(State.LEVEL_2, byKey));
    assertThat(shape.retired())
        .map(entry -> new Listed(entry.id(), entry.pageNos().length))
        .containsExactlyInAnyOrderElementsOf(expected(State.RETIRED_EXTENT, byKey));
  }

  private static List<Listed> listed(List<SortedRun> runs) {
    return runs.stream()
        .flatMap(run -> run.extents().stream())
        .map(extent -> new Listed(extent.id(), extent.pageNos().length))
        .toList();
  }

  private List<Listed> expected(State state, Comparator<ExtentInfo> order) {
    Map<ExtentInfo, Listed> sorted = new TreeMap<>(order);
    model.values().stream()
        .filter(entry -> entry.state() == state)
        .forEach(entry ->
            sorted.put(
                ExtentInfo.decode(entry.description()),
                new Listed(entry.id(), entry.pageNos().length)));
    return List.copyOf(sorted.values());
  }

  @Test
  void shapesFollowRandomChangesOfEntriesThatSpanPages() {
    for (int step = 0; step < 800; step++) {
      if (model.isEmpty() || random.nextInt(5) < 2) {
        commit(
            List.of(
                extent(
                    State.values()[random.nextInt(3)],
                    random.nextInt(1, 1200),
                    random.nextInt(8, 900))),
            Map.of());
      } else {
        advance(new ArrayList<>(model.values()).get(random.nextInt(model.size())));
      }
      if (random.nextInt(5) == 0) {
        shapes().forEach(this::assertMatchesModel);
      }
    }
  }

  private void advance(ManifestEntry entry) {
    if (entry.state().isRetired()) {
      primary.manifest().remove(model.remove(entry.id()));
    } else {
      commit(List.of(), Map.of(entry.id(), State.values()[entry.state().ordinal() + 1]));
    }
  }

  @Test
  void aChangeAmongFiftyThousandExtentsReadsAndDecodesOnlyItsPages() {
    for (int batch = 0; batch < 50; batch++) {
      commit(Stream.generate(() -> extent(State.LEVEL_2, 128, 16)).limit(1000).toList(), Map.of());
    }
    long beforeLoad = allocatedBytes();
    Shape loaded = shapes().getLast();
    long loadBytes = allocatedBytes() - beforeLoad;
    assertThat(loaded.manifest().pageNos()).hasSizeGreaterThan(150);

    commit(List.of(extent(State.LEVEL_0, 128, 16)), Map.of());
    assertThat(shapes().getLast().level2()).isSameAs(loaded.level2());

    long requests = pageRequests();
    long beforeChange = allocatedBytes();
    commit(List.of(extent(State.LEVEL_2, 128, 16)), Map.of(25_000L, State.RETIRED_EXTENT));
    List<Shape> changed = shapes();
    assertThat(allocatedBytes() - beforeChange).isLessThan(loadBytes / 15);
    assertThat(pageRequests() - requests).isLessThan(20);
    changed.forEach(this::assertMatchesModel);
  }

  private long pageRequests() {
    return kernel.pool().requests() + replicaKernel.pool().requests();
  }

  private static long allocatedBytes() {
    return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
  }
}
