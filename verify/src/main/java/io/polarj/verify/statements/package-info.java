/**
 * Differential testing of whole histories. A generator writes a seeded sequence of statements while
 * it runs them on MySQL. The sequence is then replayed on the server under test, and a difference
 * is shrunk to a short case.
 */
package io.polarj.verify.statements;
