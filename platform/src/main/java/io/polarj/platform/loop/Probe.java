package io.polarj.platform.loop;

/** A rare event in the code, which tests and metrics count. Each module defines its own enums. */
public interface Probe {
  String name();
}
