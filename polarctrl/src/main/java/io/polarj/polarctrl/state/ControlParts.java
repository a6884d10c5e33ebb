package io.polarj.polarctrl.state;

import io.polarj.platform.clock.Clock;

/** The components that the rest of the control plane builds on. */
record ControlParts(
    CtrlSettings settings,
    Clock clock,
    CtrlStore store,
    NodeTable nodes,
    ReportTable reports,
    ChunkHealth health,
    ControlCalls calls,
    VolumeTable volumes,
    VolumeCreator creator) {}
