/** A timed workload of the everyday application work that sysbench and TPC-C do not cover. */
package io.polarj.bench.everyday;
