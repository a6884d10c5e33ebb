/** PolarCtrl's settings. */
package io.polarj.polarctrl.config;
