package io.polarj.engine.lsm.cold;

import io.polarj.engine.api.LogPosition;
import java.util.Set;

/**
 * The cold objects that a primary uses. Names are never reused. An object that existed before this
 * report was requested, and is not in it, is therefore unused from the position on.
 *
 * @param position a durable point after the request
 * @param objects includes those that are being uploaded
 */
public record ColdUse(LogPosition position, Set<String> objects) {}
