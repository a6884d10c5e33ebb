/**
 * A workload derived from the TPC-C specification, run over JDBC. Its results are unaudited.
 *
 * <p>{@code TpccDataset} creates the tables and {@code Population} fills them. Each {@code
 * Terminal} draws the inputs of the five transactions and executes them. {@code ConsistencyCheck}
 * verifies the data afterwards. Clause numbers in comments refer to the specification.
 */
package io.polarj.bench.tpcc;
