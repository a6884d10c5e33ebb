/**
 * Distances between vectors, and the keys of VECTOR indexes. docs/internals/VECTOR_INDEX.md
 * describes the method.
 */
package io.polarj.engine.codec.vector;
