/**
 * Range analysis: turns conditions, with the values of one execution, into ordered and disjoint
 * ranges of an index. The planner builds a {@link io.polarj.sql.plan.range.KeyCondition} once. Each
 * execution evaluates it to a set of keys and reads the ranges of that set.
 */
package io.polarj.sql.plan.range;
