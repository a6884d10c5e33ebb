/** The records of the database instances that share the storage pool with the default one. */
package io.polarj.polarctrl.instance;
