/**
 * The records that the state machine builds for operators and the admin API returns as JSON. Their
 * component names are the JSON field names, so they may be added but never renamed.
 */
package io.polarj.polarctrl.view;
