/** {@code polarj bench vectors}: recall against speed, beside pgvector and hnswlib. */
package io.polarj.bench.vectors;
