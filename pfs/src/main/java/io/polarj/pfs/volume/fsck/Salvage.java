package io.polarj.pfs.volume.fsck;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.MetadataObject.Entry;
import io.polarj.pfs.volume.format.MetadataObject.Extents;
import io.polarj.pfs.volume.format.MetadataObject.Inode;
import io.polarj.pfs.volume.format.MetadataObject.NamePart;
import io.polarj.pfs.volume.format.SuperBlock;
import io.polarj.pfs.volume.fsck.FsckReport.Cure;
import io.polarj.pfs.volume.journal.DataImages;
import io.polarj.pfs.volume.meta.Namespace;
import io.polarj.platform.net.MalformedMessageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A read-only, in-memory view of a damaged volume: every unaffected file, and the names of the
 * affected ones. It repairs nothing and does not follow a writer.
 */
public final class Salvage {
  private static final String LOST = "lost with a damaged metadata object";

  private final RawVolume raw;
  private final MetadataObject[] objects;
  private final List<String> report = new ArrayList<>();
  private final Map<Long, String> unreadable = new TreeMap<>();
  private final Map<Long, Entry> names = new HashMap<>();
  private final Namespace namespace;

  private Salvage(RawVolume raw, int restores) {
    this.raw = raw;
    this.objects = raw.objects();
    keepNames();
    keepExtents();
    reportOrphans();
    unreadable.forEach((inode, why) -> report.add(pathOf(inode) + " cannot be read: " + why));
    namespace = new Namespace(raw.superBlock().layout(), raw.superBlock().volumeBytes(), restores);
    TreeMap<Integer, MetadataObject> images = new TreeMap<>();
    for (int at = 0; at < objects.length; at++) {
      if (objects[at] != null) {
        images.put(at, objects[at]);
      }
    }
    namespace.apply(images);
  }

  public static Salvage of(DeviceIo io) throws IOException {
    Findings findings = new Findings();
    int restores = io.device().restores();
    RawVolume raw = new RawVolume(io, findings);
    boolean readable = raw.read();
    List<String> losses =
        findings.all().stream()
            .filter(finding -> finding.cure() != Cure.WHOLE)
            .map(FsckReport.Finding::what)
            .toList();
    try {
      if (readable) {
        Salvage salvage = new Salvage(raw, restores);
        salvage.report.addAll(0, losses);
        return salvage;
      }
    } catch (MalformedMessageException e) {
      throw new PfsException(
          Errno.EIO,
          "the damage leaves nothing that can be mounted: "
              + e.getMessage()
              + "; `polarj pfs fsck --repair` recovers as much as possible",
          e);
    }
    throw new PfsException(Errno.EIO, String.join("; ", losses));
  }

  public SuperBlock superBlock() {
    return raw.superBlock();
  }

  public Namespace namespace() {
    return namespace;
  }

  /** The data of the journal's newest batch, which may not be in place. */
  public DataImages inJournal() {
    return raw.inJournal();
  }

  /** Describes the damage and the affected files. Empty if there is none. */
  public List<String> report() {
    return List.copyOf(report);
  }

  /** The reason why each affected inode is unreadable. */
  public Map<Long, String> unreadable() {
    return Map.copyOf(unreadable);
  }

  /**
   * Creates placeholders for missing inodes: an empty file, or a directory that keeps its entries.
   */
  private void keepNames() {
    addPlaceholder(Namespace.ROOT, true);
    for (MetadataObject object : objects.clone()) {
      if (object instanceof Entry entry) {
        addPlaceholder(entry.directory(), true);
      }
    }
    for (int at = 0; at < objects.length; at++) {
      if (objects[at] instanceof Entry entry) {
        if (entry.nextPart() != 0 && !(objects[entry.nextPart()] instanceof NamePart)) {
          entry = new Entry(entry.directory(), entry.inode(), entry.name(), 0);
          objects[at] = entry;
          report.add("the end of the name " + text(entry) + " is " + LOST);
        }
        if (addPlaceholder(entry.inode(), false)) {
          unreadable.put(entry.inode(), damaged(MetadataObject.objectOf(entry.inode())));
        }
        names.put(entry.inode(), entry);
      }
    }
  }

  /** Returns whether a placeholder was needed. */
  private boolean addPlaceholder(long inode, boolean directory) {
    int at = MetadataObject.objectOf(inode);
    if (objects[at] != null) {
      return false;
    }
    objects[at] = new Inode(inode, directory, 1, 0, 0, 0, List.of());
    return true;
  }

  private static String damaged(int objectNo) {
    return "metadata object " + objectNo + " is damaged";
  }

  /** A file that has lost some extents keeps its size and its remaining extents. */
  private void keepExtents() {
    Map<Long, Integer> elsewhere = new HashMap<>();
    for (int at = 0; at < objects.length; at++) {
      if (objects[at] instanceof Extents more) {
        if (objects[MetadataObject.objectOf(more.inode())] instanceof Inode inode
            && inode.id() == more.inode()) {
          elsewhere.merge(more.inode(), more.extents().size(), Integer::sum);
        } else {
          objects[at] = null; // their inode is gone
        }
      }
    }
    for (int at = 0; at < objects.length; at++) {
      if (objects[at] instanceof Inode inode) {
        int left = inode.extents().size() + elsewhere.getOrDefault(inode.id(), 0);
        if (left != inode.extentCount()) {
          objects[at] = inode.with(left, inode.extents());
          unreadable.putIfAbsent(
              inode.id(), "a part of its extents is " + LOST + ", " + raw.damaged());
        }
      }
    }
  }

  private void reportOrphans() {
    for (MetadataObject object : objects) {
      if (object instanceof Inode inode
          && inode.links() > 0
          && inode.id() != Namespace.ROOT
          && !names.containsKey(inode.id())) {
        report.add(
            "the name of inode %d (%d bytes) is %s; `polarj pfs fsck --repair` gives it a new one"
                .formatted(inode.id(), inode.size(), LOST));
      }
    }
  }

  private String pathOf(long inode) {
    StringBuilder path = new StringBuilder();
    long at = inode;
    for (int steps = 0; steps < objects.length && names.containsKey(at); steps++) {
      path.insert(0, "/" + text(names.get(at)));
      at = names.get(at).directory();
    }
    return path.isEmpty() ? "inode " + inode : path.toString();
  }

  private static String text(Entry entry) {
    return new String(entry.name(), StandardCharsets.UTF_8);
  }
}
