/** Connections, options and client threads shared by the benchmarks that run over JDBC. */
package io.polarj.bench.jdbc;
