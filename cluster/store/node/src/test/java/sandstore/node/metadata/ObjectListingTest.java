package sandstore.node.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.proto.ListObjectsRequest;
import sandstore.proto.ListObjectsResponse;
import sandstore.proto.ListedObject;
import sandstore.proto.Operation;
import sandstore.proto.OperationResult;
import sandstore.wire.object.ObjectKeys;

/** Compares random puts, removals and listings with a sorted set of keys. */
@Tag("slow")
final class ObjectListingTest {
  private static final List<String> PIECES =
      List.of(
          "a",
          "a",
          "b",
          "/",
          "/",
          "/",
          "-",
          ".",
          "..",
          "%",
          "%self",
          "%2E",
          "0",
          " ",
          "+",
          "\n",
          "e\u0301",
          "\u00e9",
          "\uffee",
          "\ud83d\ude00",
          "\u202e");

  private final Trace trace = new Trace();
  private final TreeSet<String> keys = new TreeSet<>(FolderEntries::byCodePoints);
  private Namespace namespace;

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void objectsBehaveLikeASortedSetOfKeys(int seed) {
    Random random = new Random(seed);
    trace.run("open me 100000\nmkdir /b");
    namespace = trace.namespace;
    for (int step = 0; step < 1000; step++) {
      String key = text(random, 1 + random.nextInt(5));
      if (random.nextInt(3) > 0) {
        put(key);
      } else {
        remove(Objects.requireNonNullElse(keys.ceiling(key), key));
      }
      var request =
          ListObjectsRequest.newBuilder()
              .setBucket("/b")
              .setLimit(1 + random.nextInt(30))
              .addAttributes("key");
      compare(
          request
              .setPrefix(text(random, random.nextInt(3)))
              .setDelimiter(text(random, random.nextInt(3)))
              .setAfter(text(random, random.nextInt(5)))
              .build());
    }
    assertThat(namespace.files()).isEqualTo(keys.size());
    assertThat(namespace.recomputeHash()).isEqualTo(namespace.stateHash());
    List.copyOf(keys).forEach(this::remove);
    assertThat(namespace.folders()).as("only the bucket is left").isOne();
  }

  @Test
  void aListingFailsIfItWouldMissAFileWithoutAKey() {
    trace.run("open me 100000\nmkdir /b\nmkdir /b/d\nmkdir /b/%empty");
    namespace = trace.namespace;
    put("a");
    assertThat(apply(trace.operation("put", "/b/d/%x", "-", "0").toBuilder()).hasFile()).isTrue();
    var request = ListObjectsRequest.newBuilder().setBucket("/b").setLimit(9);
    assertThatThrownBy(() -> namespace.listObjects(request.build()))
        .hasMessageContainingAll("d/%x", "rename it to %25x");
    compare(request.setPrefix("a").addAttributes("key").build());
  }

  private static String text(Random random, int pieces) {
    return random
        .ints(pieces, 0, PIECES.size())
        .mapToObj(PIECES::get)
        .collect(Collectors.joining());
  }

  private static String path(String key) {
    return "/b/"
        + Stream.of(key.split("/", -1)).map(ObjectKeys::encode).collect(Collectors.joining("/"));
  }

  private void put(String key) {
    var operation = trace.operation("put", path(key), "-", "0").toBuilder();
    operation
        .getCommitFileBuilder()
        .setBucketDepth(1)
        .addAttributesBuilder()
        .setName("key")
        .setValue(key);
    assertThat(apply(operation).getFile().getVersion() == 1).as(key).isEqualTo(keys.add(key));
    assertThat(namespace.stat(namespace.resolve(path(key), 1)).getAttributes(0).getValue())
        .isEqualTo(key);
  }

  private void remove(String key) {
    var operation = trace.operation("rm", path(key)).toBuilder();
    operation.getRemoveBuilder().setBucketDepth(1);
    assertThat(apply(operation).hasDone()).as(key).isEqualTo(keys.remove(key));
  }

  private OperationResult apply(Operation.Builder operation) {
    Namespace.Step step =
        namespace.apply(
            operation.setAcknowledgedBelow(operation.getSequence()).build(),
            namespace.lastIndex() + 1);
    namespace = step.next();
    return step.result();
  }

  private void compare(ListObjectsRequest request) {
    String delimiter = request.getDelimiter();
    List<String> expected =
        keys.stream()
            .filter(key -> key.startsWith(request.getPrefix()))
            .map(key -> {
              int cut =
                  delimiter.isEmpty() ? -1 : key.indexOf(delimiter, request.getPrefix().length());
              return cut < 0 ? key : key.substring(0, cut + delimiter.length());
            })
            .distinct()
            .filter(key -> FolderEntries.byCodePoints(key, request.getAfter()) > 0)
            .toList();
    ListObjectsResponse page = namespace.listObjects(request);
    assertThat(page.getObjectsList())
        .as("%s", request)
        .map(ListedObject::getKey)
        .isEqualTo(expected.stream().limit(request.getLimit()).toList());
    assertThat(page.getMore()).isEqualTo(expected.size() > request.getLimit());
    assertThat(page.getObjectsList())
        .allMatch(o -> !o.hasInfo() || o.getInfo().getAttributes(0).getValue().equals(o.getKey()));
  }
}
