package io.polarj.server.config;

import io.polarj.polarctrl.instance.InstanceOrigin;
import io.polarj.polarctrl.instance.InstanceRecord;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The database that a role or a command works on.
 *
 * @param name also the name of its volume
 * @param record empty for the default instance, and for a tool's temporary clone
 */
@NullMarked
public record Instance(String name, Optional<InstanceRecord> record) {
  public static final Instance DEFAULT = new Instance(ClusterIdentity.VOLUME, Optional.empty());

  /** Branch X is the instance whose name is this prefix and X. */
  public static final String BRANCH_PREFIX = "branch-";

  public static Instance of(InstanceRecord record) {
    return new Instance(record.name(), Optional.of(record));
  }

  /** Whether the text is its {@code NAME} or its {@code NAME@ID}. */
  public boolean isNamed(String text) {
    return text.equals(name) || text.equals(election());
  }

  public boolean isDefault() {
    return name.equals(ClusterIdentity.VOLUME);
  }

  /**
   * Whether it is for a team of its own. A trusted one has the users and files of the default one.
   */
  public boolean isConfined() {
    return !isDefault() && record.filter(it -> it.spec().trusted()).isEmpty();
  }

  /** The record, if PolarCtrl has it. */
  public Optional<InstanceRecord> registered() {
    return record.filter(it -> !it.isLocal());
  }

  /** Whether its nodes listen for replicas, proxies, relays and the console. */
  public boolean hasNodePorts() {
    return isDefault() || record.filter(it -> it.spec().hasBlock()).isPresent();
  }

  /** Whether its node sends no reports, which release 0.5 would mix up. */
  public boolean isLocal() {
    return !isDefault() && registered().isEmpty();
  }

  /** Its ID as a part of the names of sockets. The default instance keeps its names without one. */
  public String tag() {
    return record.map(it -> HexFormat.of().toHexDigits(it.id())).orElse("");
  }

  /** Selects its services in PolarCtrl's status. */
  public String scope() {
    return record.map(InstanceRecord::scope).orElse("");
  }

  /** The name under which PolarCtrl elects its primary. */
  public String election() {
    return registered().map(InstanceRecord::scope).orElse(name);
  }

  /** The name under which one of its services reports. */
  public String serviceName(String service) {
    return record.isEmpty() ? service : scope() + "/" + service;
  }

  /** See {@link InstanceOrigin#family}. */
  public long family() {
    return record.map(it -> it.origin().family()).orElse(InstanceOrigin.DEFAULT_FAMILY);
  }

  /** Whether it began as a snapshot of another instance, whose cold store it therefore shares. */
  public boolean isClone() {
    return record.map(it -> it.origin().isClone()).orElse(!isDefault());
  }
}
