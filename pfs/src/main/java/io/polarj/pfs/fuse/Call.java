package io.polarj.pfs.fuse;

import java.util.Locale;

/** The operation types that {@link CallStats} distinguishes, with their FUSE opcodes. */
enum Call {
  LOOKUP(1),
  GETATTR(3),
  SETATTR(4),
  READLINK(5),
  SYMLINK(6),
  MKNOD(8),
  MKDIR(9),
  UNLINK(10),
  RMDIR(11),
  RENAME(12, 45),
  LINK(13),
  OPEN(14),
  READ(15),
  WRITE(16),
  /** A write through a descriptor that was opened with O_APPEND. */
  APPEND,
  STATFS(17),
  RELEASE(18),
  FSYNC(20),
  SETXATTR(21),
  GETXATTR(22),
  FLUSH(25),
  OPENDIR(27),
  READDIR(28),
  RELEASEDIR(29),
  CREATE(35),
  FALLOCATE(43),
  OTHER;

  private static final Call[] BY_OPCODE = new Call[64];

  static {
    for (Call call : values()) {
      for (int opcode : call.opcodes) {
        BY_OPCODE[opcode] = call;
      }
    }
  }

  @SuppressWarnings("ImmutableEnumChecker") // Never modified.
  private final int[] opcodes;

  Call(int... opcodes) {
    this.opcodes = opcodes;
  }

  static Call of(Request request) {
    int opcode = request.opcode();
    Call call = opcode >= 0 && opcode < BY_OPCODE.length ? BY_OPCODE[opcode] : null;
    if (call == null) {
      return OTHER;
    }
    return call == WRITE && request.appends() ? APPEND : call;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
