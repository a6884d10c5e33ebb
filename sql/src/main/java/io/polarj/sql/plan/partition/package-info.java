/** Places rows in partitions as MySQL does, and finds the partitions that a condition can match. */
package io.polarj.sql.plan.partition;
