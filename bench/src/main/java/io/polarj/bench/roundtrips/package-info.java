/** {@code polarj bench round-trips}: counts the network round trips of operations between hosts. */
package io.polarj.bench.roundtrips;
