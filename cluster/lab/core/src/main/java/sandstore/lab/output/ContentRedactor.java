// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.output;

import static sandstore.lab.output.PathRedactor.REMOVED;

import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import sandstore.proto.ChunkStored;
import sandstore.proto.ClockChanged;
import sandstore.proto.ClockPicture;
import sandstore.proto.ClockStepped;
import sandstore.proto.EntriesAppended;
import sandstore.proto.InvariantJudged;
import sandstore.proto.InvariantPicture;
import sandstore.proto.OperationOk;
import sandstore.proto.OperationUnknown;
import sandstore.proto.RequestServed;
import sandstore.proto.ValueVersion;

/**
 * Removes the contents of stored files from events and views. Thread-safe.
 *
 * <ul>
 *   <li>A short content stays only if the {@link ContentPolicy} allows it. Otherwise the event
 *       looks like that of a long file.
 *   <li>A hash would give a short content away, because a program can try each PIN. So each SHA-256
 *       is replaced by an alias, which shows only which contents are equal. Checksums are removed.
 *       The policy can allow single hashes and checksums.
 *   <li>A sentence keeps a quotation only if that content has stayed in an earlier event.
 * </ul>
 */
final class ContentRedactor {
  private static final int MAX_ALIASES = 100_000;
  private static final Pattern QUOTATION = Pattern.compile("\"([^\"]*)\"");
  private static final Pattern HASH =
      Pattern.compile("(?<=B #|content |SHA-256 )\\p{XDigit}{6,64}\\b");

  /** A condition that compares a content with a text. */
  private static final Pattern COMPARISON =
      Pattern.compile("(?s)(?=.*['\"]).*\\.\\s*(shown|values?|sha256)\\b.*");

  private static final NestedMessages PARTS =
      new NestedMessages(
          Set.of(
              OperationOk.getDescriptor(),
              OperationUnknown.getDescriptor(),
              ValueVersion.getDescriptor(),
              ChunkStored.getDescriptor(),
              EntriesAppended.getDescriptor(),
              RequestServed.getDescriptor(),
              InvariantJudged.getDescriptor(),
              InvariantPicture.getDescriptor(),
              ClockChanged.getDescriptor(),
              ClockStepped.getDescriptor(),
              ClockPicture.getDescriptor()));

  private final ContentPolicy policy;
  private final Set<String> kept = new HashSet<>(Set.of(""));
  private final Map<String, HashCode> aliases =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumSize(MAX_ALIASES)
          .<String, HashCode>build()
          .asMap();
  private long aliasCount;

  ContentRedactor(ContentPolicy policy) {
    this.policy = policy;
  }

  /** Returns the event or the picture of a view, without private contents. */
  synchronized Message removeFrom(Message message) {
    return PARTS.map(message, this::redact);
  }

  private Message redact(Message part) {
    return switch (part) {
      case OperationOk ok -> redact(ok);
      case OperationUnknown unknown ->
          unknown.toBuilder()
              .setShown(shown(unknown.getShown(), unknown.getTyped()))
              .setValue(value(unknown.getKind(), unknown.getValue()))
              .build();
      case ValueVersion version ->
          version.toBuilder()
              .setShown(shown(version.getShown(), version.getTyped()))
              .setSha256(alias(version.getSha256()))
              .clearValue()
              .build();
      case ChunkStored stored -> stored.toBuilder().setCrc32C(checksum(stored.getCrc32C())).build();
      case EntriesAppended entries -> redact(entries);
      case RequestServed request ->
          request.toBuilder().setVariant(checksum(request.getVariant())).build();
      case InvariantJudged _, InvariantPicture _, ClockChanged _, ClockStepped _, ClockPicture _ ->
          MessageTexts.map(part, (_, text) -> sentence(text));
      default -> throw new IllegalArgumentException(part.getDescriptorForType().getName());
    };
  }

  private OperationOk redact(OperationOk ok) {
    String value = value(ok.getKind(), ok.getValue());
    var redacted = ok.toBuilder().setShown(shown(ok.getShown(), ok.getTyped())).setValue(value);
    // An operation on a key has no log index, and its etag is computed from the hash.
    if (ok.getIndex() == 0 && ok.getEtag() != 0 && !value.equals(ok.getValue())) {
      redacted.setEtag(alias(ok.getValue()).asLong() >>> 1);
    }
    return redacted.build();
  }

  private EntriesAppended redact(EntriesAppended entries) {
    var redacted = entries.toBuilder().clearChecksums();
    if (entries.getChecksumsList().stream().anyMatch(policy::allowsChecksum)) {
      entries.getChecksumsList().forEach(each -> redacted.addChecksums(checksum(each)));
    }
    return redacted.build();
  }

  private int checksum(int checksum) {
    return policy.allowsChecksum(checksum) ? checksum : 0;
  }

  private String shown(String content, boolean typed) {
    if (content.isEmpty() || !policy.allows(content, typed)) {
      return "";
    }
    kept.add(content);
    return content;
  }

  /** The value of a rename is the new path. */
  private String value(String kind, String value) {
    return value.isEmpty() || kind.equals("rename") ? value : alias(value).toString();
  }

  private ByteString alias(ByteString sha256) {
    return sha256.isEmpty()
        ? sha256
        : ByteString.copyFrom(alias(HexFormat.of().formatHex(sha256.toByteArray())).asBytes());
  }

  private HashCode alias(String sha256) {
    return policy.allowsHash(sha256)
        ? HashCode.fromString(sha256)
        : aliases.computeIfAbsent(sha256, _ -> Hashing.sha256().hashLong(++aliasCount));
  }

  /** A content can have quotes itself, so all from the first quote to the last one is removed. */
  synchronized String sentence(String text) {
    if (COMPARISON.matcher(text).matches()) {
      return REMOVED;
    }
    boolean quotesOnlyKept =
        !QUOTATION
            .matcher(text)
            .replaceAll(quotation -> kept.contains(quotation.group(1)) ? "" : "\"")
            .contains("\"");
    return HASH.matcher(quotesOnlyKept ? text : text.replaceFirst("(?s)\".*\"", REMOVED))
        .replaceAll(REMOVED);
  }
}
