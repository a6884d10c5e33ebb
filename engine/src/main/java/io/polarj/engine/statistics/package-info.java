/**
 * Stored table statistics. {@code TableSampler} computes them, {@code StatisticsStore} keeps them
 * in the dictionary's tree, and {@code StatisticsRefresher} replaces outdated ones.
 */
package io.polarj.engine.statistics;
