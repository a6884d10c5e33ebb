package io.polarj.engine.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/**
 * Marks a type or method that is in a public package only because PolarJ's modules share it. Any
 * release can change or remove it.
 */
@NullMarked
@Documented
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Internal {}
