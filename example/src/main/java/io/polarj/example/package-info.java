/** Code that an application would write to use PolarJ. */
package io.polarj.example;
