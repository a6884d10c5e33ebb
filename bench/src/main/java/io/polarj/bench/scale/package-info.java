/** {@code polarj bench scale}: how memory and the times of operations grow with a database. */
package io.polarj.bench.scale;
