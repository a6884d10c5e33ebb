/** TPC-DS for {@code polarj bench compare}. Trino's tpcds library supplies the rows. */
package io.polarj.bench.tpcds;
