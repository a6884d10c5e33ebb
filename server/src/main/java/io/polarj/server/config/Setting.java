package io.polarj.server.config;

/**
 * The declaration of one key of the settings file. {@link Keys} holds all of them.
 *
 * @param defaultText the default, spelled as in the file
 */
public record Setting<T>(String name, ValueType<T> type, String defaultText, String description) {}
