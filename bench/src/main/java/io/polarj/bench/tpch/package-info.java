/** TPC-H for {@code polarj bench compare}. Trino's tpch library supplies the rows and queries. */
package io.polarj.bench.tpch;
