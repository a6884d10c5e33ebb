/**
 * JMH micro-benchmarks of the statement and commit paths, run by {@code polarj bench jmh}. They use
 * the production classes on a local directory, without network or replication.
 */
package io.polarj.bench.jmh;
