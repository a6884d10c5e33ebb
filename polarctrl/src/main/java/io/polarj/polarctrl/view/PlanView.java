package io.polarj.polarctrl.view;

/**
 * A plan to move, add or remove one replica of a chunk.
 *
 * @param from 0 if a replica is only added
 * @param to 0 if a replica is only removed
 * @param step a description of the current step
 * @param percent how much of the new replica has been copied
 * @param refusals the number of consecutive refusals of the step
 * @param message the last refusal, or the plan's outcome
 * @param retryMillis the time until the step is retried, or 0 if it is due
 */
public record PlanView(
    long id,
    String chunk,
    String kind,
    int from,
    int to,
    String state,
    String step,
    int percent,
    int refusals,
    String message,
    long retryMillis,
    long createdMillis,
    long endedMillis) {}
