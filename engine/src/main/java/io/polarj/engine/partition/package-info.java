/** A partitioned table as one {@code Table} over the hidden tables of its leaves. */
package io.polarj.engine.partition;
