/** Clients of PolarCtrl's admin API, for tools and for other instances. */
package io.polarj.server.admin;
