package io.polarj.tools.trial;

/** The faults that a run injects. */
enum Fault {
  KILL_SERVER("kill -9", false),
  KILL_TWO_SERVERS("kill -9", true),
  KILL_ALL_SERVERS("kill -9", true),
  KILL_POLARCTRL("kill -9", false),
  STOP_SHORTLY("SIGSTOP", false),
  STOP_LONG("SIGSTOP", false),
  WIPE_DISK("kill -9, disk destroyed", false),
  DECOMMISSION("emptied, used again", false);

  final String label;

  /** Whether chunks may lack a majority until the processes have restarted. */
  final boolean losesMajority;

  Fault(String label, boolean losesMajority) {
    this.label = label;
    this.losesMajority = losesMajority;
  }
}
