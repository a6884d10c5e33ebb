package io.polarj.polarctrl.admin;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;

/** An HTTP response of the admin server. */
public record Answer(int code, String type, byte[] body) {
  private static final ObjectMapper JSON = new ObjectMapper();

  public static Answer json(int code, Object value) throws IOException {
    return new Answer(code, "application/json", JSON.writeValueAsBytes(value));
  }
}
