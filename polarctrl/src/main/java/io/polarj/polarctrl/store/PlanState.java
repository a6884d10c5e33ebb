package io.polarj.polarctrl.store;

/** The stored state of a plan. The progress of an open plan is derived from reports. */
public enum PlanState {
  OPEN,
  DONE,
  CANCELLED
}
