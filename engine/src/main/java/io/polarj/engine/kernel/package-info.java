/** The kernel: one entry point to pages, redo and recovery, for trees and transactions. */
package io.polarj.engine.kernel;
