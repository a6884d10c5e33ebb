package io.polarj.polarctrl.protocol;

import io.polarj.polarctrl.instance.InstanceRecord;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The answer to any {@link InstanceRequest}.
 *
 * @param records all records, by name
 * @param liveHosts the hosts whose supervisors have just sent a heartbeat
 * @param digest changes with every change of a record
 */
@NullMarked
public record InstancesReply(
    long requestId, List<InstanceRecord> records, List<String> liveHosts, long digest)
    implements CtrlReply {
  public Optional<InstanceRecord> named(String name) {
    return records.stream().filter(record -> record.name().equals(name)).findAny();
  }

  public Optional<InstanceRecord> withId(long id) {
    return records.stream().filter(record -> record.id() == id).findAny();
  }
}
