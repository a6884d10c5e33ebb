package io.polarj.polarctrl.protocol;

/**
 * A writer's notification that its volume's files have changed, for subscribers of {@link
 * WatchRoutes}. It has no reply, and delivery is best-effort.
 */
public record FilesChanged(long requestId, long volume) implements CtrlRequest {}
