/** The file API for the engine and the tools, independent of its implementation. */
package io.polarj.pfs.file;
