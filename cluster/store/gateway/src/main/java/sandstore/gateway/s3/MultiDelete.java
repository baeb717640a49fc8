package sandstore.gateway.s3;

import com.google.common.base.Strings;
import com.google.common.collect.Lists;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sandstore.client.ObjectChange;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.S3Exception;
import sandstore.gateway.protocol.XmlElement;
import sandstore.gateway.protocol.XmlWriter;
import sandstore.proto.OperationResult;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.UnknownOutcome;

/**
 * Deletes a list of objects with a few log entries. If the store stops answering, a retry goes on
 * at that entry.
 */
final class MultiDelete {
  private static final int MAX_KEYS = 1000;

  /** With the longest keys, such an entry is about as large as the commit of the largest file. */
  private static final int KEYS_PER_ENTRY = 200;

  private final Deque<List<Planned>> rest = new ArrayDeque<>();
  private final boolean quiet;
  private final XmlWriter xml = XmlWriter.of("DeleteResult");
  private @Nullable ObjectChange current;
  private boolean begun;

  private record Planned(String key, ObjectDeletion deletion) {}

  private MultiDelete(boolean quiet) {
    this.quiet = quiet;
  }

  static S3Response run(S3Request request) throws IOException, InterruptedException {
    XmlElement document = request.document("Delete");
    List<XmlElement> objects = document.all("Object");
    S3Error.MALFORMED_XML.unless(
        !objects.isEmpty()
            && objects.size() <= MAX_KEYS
            && objects.stream().noneMatch(o -> o.textOf("Key").isEmpty()),
        "Name 1 to 1000 objects, each with a key.");
    request.requireBucket();
    MultiDelete list = new MultiDelete(Boolean.parseBoolean(document.textOf("Quiet").strip()));
    list.plan(request, objects);
    request.backend.allowAll();
    return request.commit(list::deleteRest);
  }

  /** Checks keys, ids and conditions. Nothing is deleted yet. */
  private void plan(S3Request request, List<XmlElement> objects) throws InterruptedException {
    boolean readsNull =
        objects.stream().anyMatch(object -> object.textOf("VersionId").equals(ObjectVersions.NULL))
            && ObjectVersions.haveUnknownStart(request);
    List<Planned> all = new ArrayList<>();
    for (XmlElement object : objects) {
      String key = object.textOf("Key");
      try {
        if (!(object.textOf("Size") + object.textOf("LastModifiedTime")).isEmpty()) {
          throw MissingFeatures.missing("conditions on size and time");
        }
        all.add(
            new Planned(
                key,
                ObjectDeletion.of(
                    request, key, object.textOf("VersionId"), object.textOf("ETag"), readsNull)));
      } catch (S3Exception error) {
        addError(key, error);
      } catch (DefiniteFailure e) {
        if (S3Exception.of(e).status() >= 500) {
          throw e;
        }
        addError(key, S3Exception.of(e));
      }
    }
    rest.addAll(Lists.partition(all, KEYS_PER_ENTRY));
  }

  private S3Response deleteRest(S3Request request) throws InterruptedException {
    for (; !rest.isEmpty(); rest.remove(), current = null, begun = true) {
      List<Planned> batch = rest.element();
      List<OperationResult> results = send(request, batch);
      for (int i = 0; i < batch.size(); i++) {
        add(batch.get(i), results.get(i));
      }
    }
    return S3Response.of(xml);
  }

  private List<OperationResult> send(S3Request request, List<Planned> batch)
      throws InterruptedException {
    if (current == null) {
      current =
          ObjectChange.together(Lists.transform(batch, planned -> planned.deletion().change()));
    }
    try {
      return request.objects.sendAll(current);
    } catch (DefiniteFailure e) {
      int left = rest.stream().mapToInt(List::size).sum();
      throw begun
          ? new UnknownOutcome(
              e.code(), "the last " + left + " keys are not deleted: " + e.getMessage(), e)
          : e;
    }
  }

  private void add(Planned planned, OperationResult result) {
    ObjectDeletion deletion = planned.deletion();
    try {
      Map<String, String> headers =
          result.hasFailure()
              ? deletion.headers(new DefiniteFailure(result.getFailure()))
              : deletion.headers(result.getFile());
      boolean marker = headers.containsKey(ObjectVersions.MARKER);
      if (!quiet) {
        xml.begin("Deleted")
            .add("Key", planned.key())
            .add("VersionId", Strings.emptyToNull(deletion.id()))
            .add("DeleteMarker", marker ? true : null)
            .add("DeleteMarkerVersionId", marker ? headers.get(ObjectVersions.ID) : null)
            .end();
      }
    } catch (S3Exception error) {
      addError(planned.key(), error);
    } catch (DefiniteFailure e) {
      addError(planned.key(), S3Exception.of(e));
    }
  }

  private void addError(String key, S3Exception error) {
    xml.begin("Error")
        .add("Key", key)
        .add("Code", error.code())
        .add("Message", error.sentence())
        .end();
  }
}
