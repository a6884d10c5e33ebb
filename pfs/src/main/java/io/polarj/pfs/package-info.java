/** The client side of PolarFS: the file system and PolarSwitch. See the module's README. */
package io.polarj.pfs;
