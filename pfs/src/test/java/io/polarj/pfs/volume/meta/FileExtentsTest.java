package io.polarj.pfs.volume.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.file.Access;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.MetadataObject.Extent;
import io.polarj.pfs.volume.format.MetadataObject.Extents;
import io.polarj.pfs.volume.format.MetadataObject.Inode;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.platform.net.MalformedMessageException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a file's extent map and its metadata objects without a volume. */
@Tag("slow")
final class FileExtentsTest {
  private static final int OBJECTS = 1 << 14;
  private static final VolumeLayout LAYOUT = VolumeLayout.of(64 << 10, 1 << 20, OBJECTS);
  private static final int BLOCKS = 600;
  private static final int HOLE = -1;

  private final Namespace writer = namespace();
  private final InodeState file;

  FileExtentsTest() {
    Change change = new Change(writer);
    long id = change.createInode(false, 1, Access.UNSET);
    writer.apply(change.images());
    file = writer.inode(id);
  }

  private static Namespace namespace() {
    Namespace made = new Namespace(LAYOUT, 1L << 40, 0);
    made.apply(Map.of(1, new Inode(Namespace.ROOT, true, 1, 0, 0, 0, List.of())));
    return made;
  }

  /** Fills a hole and returns the number of objects changed. */
  private int fill(int fileBlock, int volumeBlock) {
    Change change = new Change(writer);
    change.addBlocks(file, List.of(new Extent(fileBlock, volumeBlock, 1)));
    writer.apply(change.images());
    return change.images().size();
  }

  /** Returns the extent map obtained by loading all objects in random order. */
  private ExtentMap loaded(Random random) {
    List<Integer> numbers = new ArrayList<>();
    for (int at = 1; at < OBJECTS; at++) {
      if (writer.object(at) != MetadataObject.FREE) {
        numbers.add(at);
      }
    }
    Collections.shuffle(numbers, random);
    Map<Integer, MetadataObject> images = new LinkedHashMap<>();
    numbers.forEach(at -> images.put(at, writer.object(at)));
    Namespace other = new Namespace(LAYOUT, 1L << 40, 0);
    other.apply(images);
    assertThat(other.usedBlocks()).isEqualTo(writer.usedBlocks());
    return other.inode(file.id()).map();
  }

  private static void assertBalanced(ExtentNode tree) {
    if (tree != null) {
      int left = ExtentNode.size(tree.left()) + 1;
      int right = ExtentNode.size(tree.right()) + 1;
      assertThat(Math.max(left, right)).isLessThanOrEqualTo(3 * Math.min(left, right));
      assertBalanced(tree.left());
      assertBalanced(tree.right());
    }
  }

  /** Asserts that the map matches the model block by block, using the fewest possible extents. */
  private static void assertSame(ExtentMap map, int[] model) {
    int extents = 0;
    int mapped = 0;
    for (int block = 0; block < BLOCKS; ) {
      int run = 1;
      while (block + run < BLOCKS
          && model[block + run] == (model[block] == HOLE ? HOLE : model[block] + run)) {
        run++;
      }
      assertThat(map.volumeBlock(block)).isEqualTo(model[block]);
      assertThat(map.volumeBlock(block + run - 1)).isEqualTo(model[block + run - 1]);
      assertThat(map.runLength(block, BLOCKS - block)).isEqualTo(run);
      extents += model[block] == HOLE ? 0 : 1;
      mapped += model[block] == HOLE ? 0 : run;
      block += run;
    }
    assertThat(map.size()).isEqualTo(extents);
    assertThat(map.blocks()).isEqualTo(mapped);
    assertThat(map.extents())
        .hasSize(extents)
        .isSortedAccordingTo((a, b) -> {
          return Integer.compare(a.fileBlock(), b.fileBlock());
        });
    assertBalanced(map.root());
  }

  private void assertNoObjectIsWasted() {
    long holding =
        file.map().touching(0, BLOCKS).stream()
            .map(ExtentNode::objectNo)
            .filter(no -> no != MetadataObject.objectOf(file.id()))
            .distinct()
            .count();
    assertThat(writer.freeObjects()).isEqualTo(OBJECTS - 3 - (int) holding);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void extentsMatchTheModelOnWriterFollowerAndReload(long seed) {
    Random random = new Random(seed);
    Namespace follower = namespace();
    follower.apply(Map.of(2, writer.object(2)));
    int[] model = new int[BLOCKS];
    Arrays.fill(model, HOLE);
    for (int step = 0; step < 3000; step++) {
      int from = random.nextInt(BLOCKS);
      int to = Math.min(BLOCKS, from + 1 + random.nextInt(random.nextInt(20) == 0 ? BLOCKS : 4));
      Change change = new Change(writer);
      ExtentMap planned = null;
      if (random.nextInt(3) == 0) {
        List<Extent> there = file.map().between(from, to);
        List<Extent> removed = change.takeBlocks(file, from, to, 1 + random.nextInt(30));
        assertThat(there).containsAll(removed);
        assertThat(removed.isEmpty()).isEqualTo(there.isEmpty());
        for (Extent extent : removed) {
          Arrays.fill(model, extent.fileBlock(), extent.fileEnd(), HOLE);
        }
      } else {
        planned = file.map();
        List<Extent> runs = new ArrayList<>();
        int shift = random.nextInt(3) * BLOCKS; // equal shifts merge neighbors
        for (int block = from; block < to; block++) {
          if (model[block] == HOLE) {
            model[block] = block + shift;
            runs.add(new Extent(block, block + shift, 1));
            planned = planned.with(runs.getLast());
          }
        }
        change.addBlocks(file, runs);
      }
      writer.apply(change.images());
      follower.apply(change.images());
      assertSame(file.map(), model);
      assertThat(follower.inode(file.id()).map().extents()).isEqualTo(file.map().extents());
      if (planned != null) {
        assertThat(planned.extents()).isEqualTo(file.map().extents());
      }
      assertNoObjectIsWasted();
      if (step % 100 == 0) {
        assertThat(loaded(random).extents()).isEqualTo(file.map().extents());
      }
    }
    Change removal = new Change(writer);
    removal.removeInode(file);
    writer.apply(removal.images());
    assertThat(writer.freeObjects()).isEqualTo(OBJECTS - 2);
    assertThat(writer.usedBlocks()).isZero();
  }

  /** On a read-only mount, no lock protects a read from a concurrent truncation. */
  @Test
  void sizeAndMapThatWereTakenTogetherStayTogether() {
    Change growth = new Change(writer);
    growth.addBlocks(file, List.of(new Extent(0, 7, 1)));
    growth.update(file, 100, 2, 1);
    writer.apply(growth.images());
    InodeState.Version full = file.version();
    Change truncation = new Change(writer);
    truncation.takeBlocks(file, 0, 1, 1);
    truncation.update(file, 0, 3, 1);
    writer.apply(truncation.images());
    assertThat(full.size()).isEqualTo(100);
    assertThat(full.map().volumeBlock(0)).isEqualTo(7);
    assertThat(file.version().size()).isZero();
    assertThat(file.version().map().volumeBlock(0)).isEqualTo(HOLE);
  }

  @Test
  void addingAnExtentChangesAtMostThreeObjects() {
    int count = 100_000;
    List<Extent> runs = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      runs.add(new Extent(2 * i + 1, 2 * i + 1, 1));
    }
    Map<Integer, MetadataObject> objects = new TreeMap<>();
    Inode image = (Inode) writer.object(2);
    objects.put(2, image.with(count, runs.subList(0, MetadataObject.INODE_EXTENTS)));
    for (int at = MetadataObject.INODE_EXTENTS; at < count; at += MetadataObject.MORE_EXTENTS) {
      List<Extent> some = runs.subList(at, Math.min(count, at + MetadataObject.MORE_EXTENTS));
      objects.put(2 + objects.size(), new Extents(file.id(), some));
    }
    writer.apply(objects);
    Random random = new Random(1);
    for (int i = 0; i < 1000; i++) {
      int hole = 2 * random.nextInt(count);
      if (file.map().volumeBlock(hole) == HOLE) {
        // Every third block is contiguous with both neighbors, merging three extents into one.
        int volumeBlock = i % 3 == 0 ? hole : 1_000_000 + 2 * i;
        assertThat(fill(hole, volumeBlock)).isLessThanOrEqualTo(3);
        assertThat(file.map().volumeBlock(hole)).isEqualTo(volumeBlock);
      }
    }
  }

  @Test
  void overlappingOrMissingExtentsAreRejected() {
    Inode image = (Inode) writer.object(2);
    Extent first = new Extent(10, 10, 5);
    Extents more = new Extents(file.id(), List.of(new Extent(14, 100, 1)));
    assertThatThrownBy(() ->
            namespace().apply(new TreeMap<>(Map.of(2, image.with(2, List.of(first)), 3, more))))
        .isInstanceOf(MalformedMessageException.class)
        .hasMessageContaining("overlap");
    assertThatThrownBy(() -> namespace().apply(Map.of(2, image.with(2, List.of(first)))))
        .isInstanceOf(MalformedMessageException.class)
        .hasMessageContaining("has 1 extents, but counts 2");
  }
}
