package io.polarj.platform.disk;

/** An io_uring operation: the submission entry's opcode and flags. */
enum UringOperation {
  READ(UringOperation.OP_READ, 0, "read"),
  WRITE(UringOperation.OP_WRITE, 0, "write"),
  WRITE_DURABLY(UringOperation.OP_WRITE, UringOperation.RWF_DSYNC, "durable write"),
  FLUSH(UringOperation.OP_FSYNC, UringOperation.FSYNC_DATASYNC, "flush");

  static final int OP_FSYNC = 3;
  static final int OP_READ = 22;
  static final int OP_WRITE = 23;
  private static final int FSYNC_DATASYNC = 1;
  private static final int RWF_DSYNC = 2;

  final int opcode;
  final int flags;
  final String label;

  UringOperation(int opcode, int flags, String label) {
    this.opcode = opcode;
    this.flags = flags;
    this.label = label;
  }
}
