// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Streams;
import com.google.common.hash.Hashing;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import sandstore.lessons.work.Student;

/**
 * Names the pages of feedback. Pure.
 *
 * <ul>
 *   <li>A name has only ASCII. Two ids have two names, also on a disk that ignores case.
 *   <li>Moodle's import gives a file to the participant whose number follows the first {@code _},
 *       if the name has at least three (mod/assign/feedback/file/importziplib.php). A page gets
 *       such a name only if the account is beyond doubt, because its owner will read the page.
 * </ul>
 */
final class FeedbackNames {
  static final String ENDING = ".html";
  static final String FOR_MOODLE = "_assignsubmission_file_feedback" + ENDING;

  private static final int MAX_WORDS = 48;
  private static final int HASH_DIGITS = 16;
  private static final int MAX_PARTICIPANT = 18;
  private static final Pattern PLAIN =
      Pattern.compile(
          "(?!(con|prn|aux|nul|com[0-9]|lpt[0-9])(\\.|$))" // devices of Windows
              + "(?!(.*_){3})[a-z0-9][a-z0-9@._-]{0,63}");

  /**
   * The student who gets a page.
   *
   * @param file names her if she has no id
   * @param uploads all that count as hers, also the damaged ones
   */
  record Recipient(Roster.Member who, String file, List<Upload> uploads) {}

  private FeedbackNames() {}

  /** One name for each recipient, in the same order. */
  static List<String> of(List<Recipient> recipients) {
    NamedStudents named =
        new NamedStudents(Roster.of(recipients.stream().map(Recipient::who).toList()));
    List<Map<String, String>> accounts =
        recipients.stream().map(one -> accounts(one, named)).toList();
    Multiset<String> users = HashMultiset.create();
    accounts.forEach(own -> users.addAll(own.keySet()));
    return Streams.zip(
            recipients.stream(),
            accounts.stream(),
            (recipient, own) ->
                own.entrySet().stream()
                    .filter(account -> own.size() == 1 && users.count(account.getKey()) == 1)
                    .findFirst()
                    .map(account -> words(account.getValue()) + "_" + account.getKey() + FOR_MOODLE)
                    .orElseGet(() -> byId(recipient)))
        .toList();
  }

  /** The full name in each account of Moodle that has uploaded her work, and names no other. */
  private static Map<String, String> accounts(Recipient recipient, NamedStudents named) {
    Map<String, String> accounts = new HashMap<>();
    for (Upload upload : recipient.uploads()) {
      if (upload.platform().orElse(null) instanceof PlatformName.Moodle moodle
          && moodle.participant().length() <= MAX_PARTICIPANT
          && (named.in(upload).isEmpty() || named.in(upload).contains(recipient.who()))) {
        accounts.putIfAbsent(moodle.participant(), moodle.fullName());
      }
    }
    return accounts;
  }

  /** A name that cannot show the whole id ends with its hash, after a sign that no other has. */
  private static String byId(Recipient recipient) {
    String id = Student.of(recipient.who().id()).id();
    if (PLAIN.matcher(id).matches()) {
      return id + ENDING;
    }
    String whole = id.isEmpty() ? "\n" + recipient.file() : id;
    String hash = Hashing.sha256().hashString(whole, UTF_8).toString().substring(0, HASH_DIGITS);
    return words(whole) + "+" + hash + ENDING;
  }

  private static String words(String text) {
    String ascii =
        Normalizer.normalize(text, Normalizer.Form.NFKD)
            .replaceAll("\\p{M}", "")
            .replaceAll("[^A-Za-z0-9]+", "-");
    String cut = CharMatcher.is('-').trimFrom(Ascii.truncate(ascii, MAX_WORDS, ""));
    return cut.isEmpty() ? "student" : cut;
  }
}
