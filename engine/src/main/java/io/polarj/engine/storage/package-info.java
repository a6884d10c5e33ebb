/** The seam between the engine and the places that keep its redo, its pages and its other files. */
package io.polarj.engine.storage;
