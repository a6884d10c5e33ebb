package io.polarj.engine.codec.vector;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import org.jspecify.annotations.NullMarked;

/** The stored form of a VECTOR value: little-endian floats. */
@NullMarked
public final class FloatVectors {
  private FloatVectors() {}

  public static float[] decode(byte[] vector) {
    float[] components = new float[vector.length / Float.BYTES];
    view(vector).get(components);
    return components;
  }

  public static byte[] encode(float[] components) {
    byte[] vector = new byte[components.length * Float.BYTES];
    view(vector).put(components);
    return vector;
  }

  static FloatBuffer view(byte[] vector) {
    return ByteBuffer.wrap(vector).order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer();
  }

  public static boolean isFinite(float[] components) {
    for (float component : components) {
      if (!Float.isFinite(component)) {
        return false;
      }
    }
    return true;
  }
}
