/** The storage engine: pages, redo, B+trees and transactions. See the module's README. */
package io.polarj.engine;
