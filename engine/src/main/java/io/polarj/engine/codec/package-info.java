/** Memcomparable keys, the row format and collation order. */
package io.polarj.engine.codec;
