/** The primary and replica engines, which assemble the other packages, and DDL. */
package io.polarj.engine.instance;
