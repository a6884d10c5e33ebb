/** Row locks, metadata locks and deadlock detection. */
package io.polarj.engine.lock;
