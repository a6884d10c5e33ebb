/** The layout of a page and the operations that change it. */
package io.polarj.engine.page;
