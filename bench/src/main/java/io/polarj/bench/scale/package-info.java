/**
 * {@code polarj bench scale} and {@code limits}: how memory and times grow with a database, and how
 * many cores a node can use.
 */
package io.polarj.bench.scale;
