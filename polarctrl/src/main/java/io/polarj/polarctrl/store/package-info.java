/** PolarCtrl's durable records, and the interface of the stores that hold them. */
package io.polarj.polarctrl.store;
