// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import com.google.common.net.InternetDomainName;
import java.util.Locale;
import java.util.Optional;

/** GitHub Codespaces, whose proxy gives each forwarded port a host name. */
final class Codespace {
  private Codespace() {}

  /** The name of this port; empty outside a codespace. */
  static Optional<String> hostOf(int port) {
    String name = System.getenv("CODESPACE_NAME");
    String domain = System.getenv("GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN");
    return name == null || domain == null
        ? Optional.empty()
        : Optional.of((name + "-" + port + "." + domain).toLowerCase(Locale.ROOT))
            .filter(InternetDomainName::isValid);
  }
}
