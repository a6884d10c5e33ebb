package io.polarj.sql.session;

import org.jspecify.annotations.NullMarked;

/**
 * Describes the file of one execution of INTO OUTFILE, so that a retry can remove exactly that.
 *
 * @param name as in the statement
 * @param id random; determines the temporary name
 * @param identity tells the file from any other of that name; empty while it is being written
 */
@NullMarked
public record FileExport(String name, long id, String identity) {
  /** Whether the file may have its final name. */
  public boolean complete() {
    return !identity.isEmpty();
  }
}
