/** The evaluation of window functions. */
package io.polarj.sql.operator.window;
