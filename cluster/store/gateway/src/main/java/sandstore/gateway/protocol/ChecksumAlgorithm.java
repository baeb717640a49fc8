package sandstore.gateway.protocol;

import com.google.common.primitives.Longs;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import sandstore.wire.checksum.CrcPolynomial;

/** The checksums that a client can send, by their names in S3. */
public enum ChecksumAlgorithm {
  CRC32,
  CRC32C,
  CRC64NVME,
  SHA1,
  SHA256,
  SHA512,
  MD5;

  /** For an object whose client names none. */
  public static final ChecksumAlgorithm DEFAULT = CRC64NVME;

  private static final Map<ChecksumAlgorithm, CrcPolynomial> POLYNOMIALS =
      Map.of(
          CRC32, new CrcPolynomial(0xEDB8_8320L, Integer.SIZE),
          CRC32C, CrcPolynomial.CASTAGNOLI,
          CRC64NVME, new CrcPolynomial(Crc64Nvme.POLYNOMIAL, Long.SIZE));

  private static final String PREFIX = "x-amz-checksum-";
  private static final Map<String, ChecksumAlgorithm> BY_NAME =
      new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  static {
    for (ChecksumAlgorithm algorithm : values()) {
      BY_NAME.put(algorithm.name(), algorithm);
      BY_NAME.put(algorithm.header(), algorithm);
    }
  }

  /** Finds an algorithm by its name or its header, in any case; empty for "". */
  public static Optional<ChecksumAlgorithm> named(String name) {
    var found = Optional.ofNullable(BY_NAME.get(name));
    S3Error.INVALID_REQUEST.unless(
        name.isEmpty() || found.isPresent(),
        "The supported checksums are CRC32, CRC32C, CRC64NVME, SHA1, SHA256, SHA512 and MD5.");
    return found;
  }

  /** The algorithm whose header is among these names. */
  public static Optional<ChecksumAlgorithm> in(Map<String, String> headers) {
    List<String> names =
        headers.keySet().stream()
            .filter(name ->
                name.startsWith(PREFIX)
                    && !List.of("type", "mode", "algorithm")
                        .contains(name.substring(PREFIX.length())))
            .toList();
    S3Error.INVALID_REQUEST.unless(names.size() <= 1, "Send only one x-amz-checksum header.");
    return names.stream().findFirst().flatMap(ChecksumAlgorithm::named);
  }

  public String header() {
    return PREFIX + name().toLowerCase(Locale.ROOT);
  }

  public String element() {
    return "Checksum" + name();
  }

  public MessageDigest begin() {
    try {
      return switch (this) {
        case CRC32 -> new CrcDigest(new CRC32(), Integer.BYTES);
        case CRC32C -> new CrcDigest(new CRC32C(), Integer.BYTES);
        case CRC64NVME -> new CrcDigest(new Crc64Nvme(), Long.BYTES);
        case SHA1, SHA256, SHA512, MD5 -> MessageDigest.getInstance(name().replace("SHA", "SHA-"));
      };
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java has no " + this, e);
    }
  }

  /** Whether {@link #join} works. */
  public boolean isCrc() {
    return POLYNOMIALS.containsKey(this);
  }

  /**
   * Returns the CRC of two parts, one after the other, from their own CRCs.
   *
   * @param secondLength in bytes
   */
  public byte[] join(byte[] first, byte[] second, long secondLength) {
    CrcPolynomial polynomial = Objects.requireNonNull(POLYNOMIALS.get(this), "no CRC");
    long joined =
        polynomial.join(
            new BigInteger(1, first).longValue(),
            new BigInteger(1, second).longValue(),
            secondLength);
    return Arrays.copyOfRange(Longs.toByteArray(joined), Long.BYTES - first.length, Long.BYTES);
  }

  /** Ends a digest, and returns it as headers have it. */
  public static String base64(MessageDigest digest) {
    return Base64.getEncoder().encodeToString(digest.digest());
  }

  private static final class CrcDigest extends MessageDigest {
    private final Checksum crc;
    private final int bytes;

    CrcDigest(Checksum crc, int bytes) {
      super("CRC");
      this.crc = crc;
      this.bytes = bytes;
    }

    @Override
    protected void engineUpdate(byte b) {
      crc.update(b);
    }

    @Override
    protected void engineUpdate(byte[] from, int offset, int length) {
      crc.update(from, offset, length);
    }

    @Override
    protected byte[] engineDigest() {
      byte[] value = Longs.toByteArray(crc.getValue());
      crc.reset();
      return Arrays.copyOfRange(value, Long.BYTES - bytes, Long.BYTES);
    }

    @Override
    protected void engineReset() {
      crc.reset();
    }
  }
}
