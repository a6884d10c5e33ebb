/** PolarCtrl's clients. */
package io.polarj.polarctrl.client;
