package io.polarj.pfs.file;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/**
 * Resolves symbolic links, {@code .} and {@code ..} in a path as Unix does. A {@link FileSystem}
 * follows no links itself: the kernel does so on a FUSE mount, and this class for all other
 * callers. An absolute link target starts at the volume's root. Components are examined one by one
 * only if the path cannot be used as it is.
 */
public final class LinkWalk {
  /** Linux's limit, beyond which it assumes a loop. */
  private static final int MAX_LINKS = 40;

  private final FileSystem files;
  private final String path;
  private final List<String> reached = new ArrayList<>();
  private final Deque<String> ahead = new ArrayDeque<>();
  private int linksLeft = MAX_LINKS;

  private LinkWalk(FileSystem files, String path) {
    this.files = files;
    this.path = path;
    lead(path);
  }

  /**
   * Returns the path without links and dots. {@code last} says whether to follow a link in the last
   * component. The last component, or its target, need not exist, so that it can be created.
   */
  public static String follow(FileSystem files, String path, boolean last) throws IOException {
    LinkWalk walk = new LinkWalk(files, path);
    boolean dots = walk.ahead.contains(".") || walk.ahead.contains("..");
    return !dots && walk.isPlain(last) ? path : walk.end(last);
  }

  private boolean isPlain(boolean last) throws IOException {
    try {
      return !files.stat(path).access().isLink() || !last;
    } catch (PfsException e) {
      if (e.errno() == Errno.ENOENT) {
        return true; // all components before the missing one are directories
      }
      if (e.errno() == Errno.ENOTDIR) {
        return false; // a component is a link or a file
      }
      throw e;
    }
  }

  /** Inserts a path's components before those that remain to be resolved. */
  private void lead(String to) {
    List<String> names = Arrays.asList(to.split("/"));
    Collections.reverse(names);
    names.stream().filter(name -> !name.isEmpty()).forEach(ahead::addFirst);
  }

  private String at() {
    return "/" + String.join("/", reached);
  }

  private String end(boolean last) throws IOException {
    while (!ahead.isEmpty()) {
      String name = ahead.removeFirst();
      if (name.equals("..") && !reached.isEmpty()) {
        reached.removeLast();
      } else if (!name.equals(".") && !name.equals("..")) {
        reached.add(name);
        if (last || !ahead.isEmpty()) {
          pass();
        }
      }
    }
    return at();
  }

  /** Resolves the current component, which must be a link or a directory if more follow. */
  private void pass() throws IOException {
    FileStat stat;
    try {
      stat = files.stat(at());
    } catch (PfsException e) {
      if (e.errno() == Errno.ENOENT && ahead.isEmpty()) {
        return;
      }
      throw e;
    }
    if (stat.access().isLink()) {
      if (linksLeft-- == 0) {
        throw new PfsException(Errno.ELOOP, path);
      }
      String leadsTo = contentOf(files, at());
      if (leadsTo.startsWith("/")) {
        reached.clear();
      } else {
        reached.removeLast();
      }
      lead(leadsTo);
    } else if (!stat.directory() && !ahead.isEmpty()) {
      throw new PfsException(Errno.ENOTDIR, path);
    }
  }

  /** The link's target, as it is stored. */
  public static String contentOf(FileSystem files, String link) throws IOException {
    try (PolarFile file = files.open(link, Set.of(OpenMode.READ))) {
      byte[] content = new byte[(int) file.size()];
      int bytes = file.read(0, MemorySegment.ofArray(content));
      return new String(content, 0, bytes, StandardCharsets.UTF_8);
    }
  }
}
