package io.polarj.polarctrl.instance;

import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The durable record of an instance.
 *
 * @param name also the name of its volume
 * @param id random and never reused, unlike the name and the ports
 * @param revision counts PolarCtrl's saves, for compare-and-set; 0 if PolarCtrl has never had it
 * @param generation counts the changes that hosts must apply
 * @param volume the ID of its volume, or 0 until that is complete
 * @param deletedMinutes for how long PolarCtrl has run since the deletion
 * @param outcomes by the name of a host, or by {@link #STORAGE}
 * @param wakeMillis the wall-clock time at which a sleeping instance must wake, or {@link #NEVER}
 */
@NullMarked
public record InstanceRecord(
    String name,
    long id,
    long revision,
    long generation,
    InstanceState state,
    InstanceOrigin origin,
    long volume,
    InstanceSpec spec,
    int deletedMinutes,
    Map<String, Outcome> outcomes,
    long wakeMillis) {
  public static final long NEVER = Long.MAX_VALUE;

  /** The time to wake of an instance that waits only for its hosts to finish stopping it. */
  public static final long AT_ONCE = 0;

  /** The author of the outcome that explains why PolarCtrl cannot allocate or purge the volume. */
  public static final String STORAGE = "the storage";

  public static final int RETENTION_MINUTES = 24 * 60;
  public static final Pattern NAME = Pattern.compile("[A-Za-z0-9][\\w.-]{0,46}");

  private static final Pattern SCOPED = Pattern.compile(NAME + "@[0-9a-f]{16}(/.*)?");
  private static final int MAX_PROBLEM_CHARS = 400;

  /** The result of applying a generation. The problem is empty after a success. */
  public record Outcome(long generation, String problem) {
    public Outcome {
      problem = problem.substring(0, Math.min(problem.length(), MAX_PROBLEM_CHARS));
    }
  }

  public InstanceRecord {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("'" + name + "' is not the name of an instance");
    }
    outcomes = Collections.unmodifiableMap(new TreeMap<>(outcomes));
  }

  public static InstanceRecord of(String name, long id, InstanceOrigin origin, InstanceSpec spec) {
    return new InstanceRecord(
        name, id, 0, 0, InstanceState.ALLOCATING, origin, 0, spec, 0, Map.of(), NEVER);
  }

  /** Names its election and prefixes its reports, so that an earlier namesake can join neither. */
  public String scope() {
    return name + "@" + HexFormat.of().toHexDigits(id);
  }

  /** Whether the name of an election or of a service begins with a {@link #scope}. */
  public static boolean isScoped(String name) {
    return name.indexOf('@') > 0 && SCOPED.matcher(name).matches();
  }

  /** Whether only its host knows it, as with a branch below format level 0.6. */
  public boolean isLocal() {
    return revision == 0;
  }

  /** Whether that host has applied the current generation, or has failed to. */
  public boolean answeredBy(String host) {
    Outcome outcome = outcomes.get(host);
    return outcome != null && outcome.generation == generation;
  }

  /** The hosts that have yet to run its nodes as the current generation demands. */
  public List<String> awaitedHosts() {
    return spec.hosts().stream()
        .filter(host -> state == InstanceState.RUNNING && !answeredBy(host))
        .toList();
  }

  public boolean failedOn(String host) {
    Outcome outcome = outcomes.get(host);
    return outcome != null && outcome.generation == generation && !outcome.problem.isEmpty();
  }

  /** What keeps the current generation from taking effect. */
  public List<String> problems() {
    return outcomes.entrySet().stream()
        .filter(each -> failedOn(each.getKey()))
        .map(each -> each.getKey() + ": " + each.getValue().problem)
        .toList();
  }

  /** The next generation. It also restarts the retention of a deleted instance. */
  public InstanceRecord next(InstanceState nextState, InstanceSpec nextSpec) {
    return new InstanceRecord(
        name,
        id,
        revision,
        generation + 1,
        nextState,
        origin,
        volume,
        nextSpec,
        0,
        Map.of(),
        NEVER);
  }

  public InstanceRecord next(InstanceState nextState) {
    return next(nextState, spec);
  }

  /** The change that a host requests while it has a client. Returns this if none is needed. */
  public InstanceRecord woken() {
    return state.holdsClients() && wakeMillis != AT_ONCE ? next(InstanceState.RUNNING) : this;
  }

  /** A host's answer to this generation. A host with clients does not agree to quiesce. */
  public InstanceRecord answered(String host, String problem, boolean hasClients) {
    return state == InstanceState.QUIESCING && hasClients
        ? woken()
        : withOutcome(host, new Outcome(generation, problem));
  }

  public InstanceRecord wakingAt(long millis) {
    return new InstanceRecord(
        name,
        id,
        revision,
        generation,
        state,
        origin,
        volume,
        spec,
        deletedMinutes,
        outcomes,
        millis);
  }

  /** A correction that does not supersede any later generation. */
  public InstanceRecord amended(InstanceState newState, InstanceSpec newSpec) {
    return new InstanceRecord(
        name, id, revision, generation, newState, origin, volume, newSpec, 0, outcomes, wakeMillis);
  }

  InstanceRecord withTrust(boolean trusted) {
    return new InstanceRecord(
        name,
        id,
        revision,
        generation,
        state,
        origin,
        volume,
        spec.withTrust(trusted),
        deletedMinutes,
        outcomes,
        wakeMillis);
  }

  public InstanceRecord withRevision(long number) {
    return new InstanceRecord(
        name,
        id,
        number,
        generation,
        state,
        origin,
        volume,
        spec,
        deletedMinutes,
        outcomes,
        wakeMillis);
  }

  public InstanceRecord withStorage(InstanceOrigin from, long volumeId) {
    return new InstanceRecord(
        name,
        id,
        revision,
        generation,
        state,
        from,
        volumeId,
        spec,
        deletedMinutes,
        outcomes,
        wakeMillis);
  }

  public InstanceRecord withDeletedMinutes(int minutes) {
    return new InstanceRecord(
        name, id, revision, generation, state, origin, volume, spec, minutes, outcomes, wakeMillis);
  }

  public InstanceRecord withOutcome(String author, Outcome outcome) {
    Map<String, Outcome> all = new TreeMap<>(outcomes);
    all.put(author, outcome);
    return new InstanceRecord(
        name,
        id,
        revision,
        generation,
        state,
        origin,
        volume,
        spec,
        deletedMinutes,
        all,
        wakeMillis);
  }
}
