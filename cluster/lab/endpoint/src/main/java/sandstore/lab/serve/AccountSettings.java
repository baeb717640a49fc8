// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes the environment variables and Java system properties that can lead a program to the
 * user's AWS account. An unknown one of AWS counts as such.
 */
final class AccountSettings {
  private static final Pattern OF_AN_S3_CLIENT =
      Pattern.compile(
          "(AWS|AMAZON_|BOTO_|EC2_|ECS_CONTAINER_|COM_AMAZONAWS_|RCLONE_CONFIG|S3CMD_CONFIG).*"
              + "|(MC_HOST_|MC_CONFIG_|RESTIC_REPOSITORY|RESTIC_FROM_REPOSITORY).*"
              + "|(.*_)?(ACCESS_?KEY_?ID|SECRET_?ACCESS_?KEY)|BASH_ENV|ZDOTDIR");

  /** The names of other programs and frameworks, such as {@code TF_VAR_aws_secret_key}. */
  private static final Pattern CREDENTIAL =
      Pattern.compile(
          "(?=(.*_)?(AWS|AMAZON|S3|MINIO))"
              + ".*(ACCESS_?(KEY|ID)|KEY_?ID|SECRET|TOKEN|PASSWORD|CREDENTIAL|PROFILE|ROLE).*");

  /** They change how a program behaves under faults, or what it prints. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "AWS_(MAX_?ATTEMPTS|RETRY_?MODE|DEFAULTS_?MODE|PAGER|DEFAULT_OUTPUT|.*BUCKET(_NAME)?"
              + "|REQUEST_?CHECKSUM_?CALCULATION|RESPONSE_?CHECKSUM_?VALIDATION)");

  private static final Pattern ACCESS_KEY = Pattern.compile("(AKIA|ASIA)[A-Z0-9]{16}");
  private static final Pattern SECRET = Pattern.compile("(?i)secret|token");
  private static final int MIN_SECRET_LENGTH = 20;

  /** An option {@code -Dname=value}; the name is group 1. */
  private static final Pattern PROPERTY =
      Pattern.compile(
          "(?<!\\S)(?=[\"']?-D([^=\\s\"']+))(?:[^\\s\"']++|\"[^\"]*+\"|'[^']*+'|[\"'])++");

  private AccountSettings() {}

  /** Removes such variables, their copies under other names, and such options of Java. */
  static void removeFrom(Map<String, String> environment) {
    List<String> secrets =
        environment.entrySet().stream()
            .filter(each -> leadsToAccount(each.getKey()) && SECRET.matcher(each.getKey()).find())
            .map(Map.Entry::getValue)
            .filter(value -> value.length() >= MIN_SECRET_LENGTH)
            .toList();
    environment.keySet().removeIf(AccountSettings::leadsToAccount);
    replaceProperties(environment, (name, option) -> leadsToAccount(name) ? "" : option);
    environment
        .values()
        .removeIf(value ->
            ACCESS_KEY.matcher(value).find() || secrets.stream().anyMatch(value::contains));
  }

  /** Changes one option of Java. */
  interface PropertyChange {
    String apply(String name, String option);
  }

  /**
   * Changes each option {@code -Dname=value}, in any variable: {@code JAVA_TOOL_OPTIONS}, {@code
   * MAVEN_OPTS} and so on. Other values are not touched, so their bytes need not be valid text.
   */
  static void replaceProperties(Map<String, String> environment, PropertyChange change) {
    for (Map.Entry<String, String> variable : environment.entrySet()) {
      String changed =
          PROPERTY
              .matcher(variable.getValue())
              .replaceAll(
                  found -> Matcher.quoteReplacement(change.apply(found.group(1), found.group())));
      if (!changed.equals(variable.getValue())) {
        variable.setValue(changed);
      }
    }
  }

  private static boolean leadsToAccount(String name) {
    String plain = name.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
    return CREDENTIAL.matcher(plain).matches()
        || (OF_AN_S3_CLIENT.matcher(plain).matches() && !HARMLESS.matcher(plain).matches());
  }
}
