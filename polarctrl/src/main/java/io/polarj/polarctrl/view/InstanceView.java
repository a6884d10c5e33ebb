package io.polarj.polarctrl.view;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.instance.InstanceState;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A further instance, as {@code polarj instance list} and the admin API show it.
 *
 * @param state the requested state, or {@code failing} if a host cannot run the instance
 * @param port the primary's
 * @param firstPort the first of its ten ports
 * @param keptMinutes the time until a deleted instance is purged; otherwise 0
 */
@NullMarked
public record InstanceView(
    String name,
    String id,
    String state,
    int port,
    int firstPort,
    int replicas,
    List<String> hosts,
    String parent,
    boolean deletionProtected,
    boolean trusted,
    int keptMinutes,
    Map<String, String> settings,
    List<String> problems) {
  public static InstanceView of(InstanceRecord record) {
    InstanceSpec spec = record.spec();
    String state =
        switch (record.state()) {
          case ALLOCATING, CREATING -> "incomplete";
          case SLEEPING -> record.problems().isEmpty() ? "sleeping" : "failing";
          case RUNNING, QUIESCING -> record.problems().isEmpty() ? "running" : "failing";
          case STOPPED, DELETED, PURGING -> record.state().toString();
        };
    return new InstanceView(
        record.name(),
        HexFormat.of().toHexDigits(record.id()),
        state,
        spec.primaryPort(),
        spec.firstPort(),
        spec.replicas(),
        spec.hosts(),
        record.origin().parent(),
        spec.deletionProtected(),
        spec.trusted(),
        record.state() == InstanceState.DELETED
            ? InstanceRecord.RETENTION_MINUTES - record.deletedMinutes()
            : 0,
        spec.settings(),
        record.problems());
  }
}
