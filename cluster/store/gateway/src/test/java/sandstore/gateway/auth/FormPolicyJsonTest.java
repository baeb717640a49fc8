// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sandstore.fuzz.WrongJson;
import sandstore.gateway.protocol.S3Exception;
import sandstore.wire.GoldenFile;

class FormPolicyJsonTest {
  @Test
  void eachWrongValueKeepsItsOutcome() {
    String valid =
"""
{"expiration":"2030-01-01T00:00:00Z","conditions":[{"bucket":"abc"},["starts-with","$key","k"],["content-length-range",0,9]]}\
""";
    GoldenFile.verify(
        "json/form-policy",
        WrongJson.outcomes(
            valid,
            text -> {
              String policy = Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
              var _ =
                  new FormPolicy(
                      Map.of("policy", policy, "bucket", "abc", "key", "key"), Instant.EPOCH);
              return "accepted";
            },
            S3Exception.class));
  }
}
