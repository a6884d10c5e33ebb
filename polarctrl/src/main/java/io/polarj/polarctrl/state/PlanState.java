package io.polarj.polarctrl.state;

/** The stored state of a plan. The progress of an open plan is derived from reports. */
public enum PlanState {
  OPEN,
  DONE,
  CANCELLED
}
