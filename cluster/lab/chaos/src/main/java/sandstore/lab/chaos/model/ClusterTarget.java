// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.model;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sandstore.client.Call;
import sandstore.client.ObjectName;
import sandstore.client.Progress;
import sandstore.client.Range;
import sandstore.client.StoreClient;
import sandstore.gateway.protocol.ClientDocuments;
import sandstore.gateway.protocol.XmlElement;
import sandstore.proto.FileHistory;
import sandstore.proto.FileInfo;
import sandstore.proto.Manifest;
import sandstore.proto.Policy;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.chunk.StoragePolicy;

/** A running cluster, used through the client library and through S3. Not thread-safe. */
public final class ClusterTarget implements ModelTarget, AutoCloseable {
  private static final FileInfo NO_VERSION = FileInfo.getDefaultInstance();

  private final StoreClient client;
  private final Call call;
  private final int chunkSize;
  private final PrivateS3 s3;
  private long invocation;
  private String uploadTarget = "";
  private int partBytes;
  private boolean inline;
  private final List<String> partEtags = new ArrayList<>();

  /**
   * Starts an S3 server for the client. The home must have the format of policies.
   *
   * @param client no other code may use it, because this class settles its unknown outcomes
   * @param chunkSize that of the cluster, in bytes
   */
  public ClusterTarget(StoreClient client, Call call, int chunkSize) throws IOException {
    this.chunkSize = chunkSize;
    this.client = client;
    this.call = call;
    this.s3 = new PrivateS3(client);
  }

  /** Every second transfer lets a small file travel inline, as {@code put -r} does. */
  private Call nextCall() {
    inline = !inline;
    return inline ? call.withInline() : call;
  }

  @Override
  public FileInfo run(ModelStep step, ModelBytes bytes, long id) throws InterruptedException {
    for (StoreClient.OpenQuestion earlier : client.openQuestions()) {
      FileInfo settled = client.settle(earlier, call).getFile();
      if (step.kind() != ModelStep.Kind.CONVERT) {
        return settled;
      } // a conversion goes on with the next file
    }
    String path = step.path();
    return switch (step.kind()) {
      case PUT ->
          client.putRepeatable(
              () -> new ByteArrayInputStream(bytes.toArray()),
              bytes.length(),
              path,
              null,
              Policy.getDefaultInstance(),
              nextCall(),
              Progress.NONE);
      case APPEND ->
          client.append(new ByteArrayInputStream(bytes.toArray()), path, call, Progress.NONE);
      case MKDIR -> client.makeFolder(path, true, call);
      case COPY -> client.versions().copy(path, step.to(), null, call);
      case COPY_NEW -> client.versions().copy(path, step.to(), 0L, call);
      case MOVE, MOVE_REPLACE -> {
        client.rename(path, step.to(), step.kind() == ModelStep.Kind.MOVE_REPLACE, call);
        yield NO_VERSION;
      }
      case REMOVE, REMOVE_TREE -> {
        client.remove(path, step.kind() == ModelStep.Kind.REMOVE_TREE, call);
        yield NO_VERSION;
      }
      case PURGE, PURGE_OLDER -> {
        client.versions().remove(step.operation().getRemoveVersions(), call);
        yield NO_VERSION;
      }
      case RESTORE, RESTORE_VERSION, RESTORE_ALL ->
          client.versions().restore(step.operation().getRestore(), call);
      case POLICY -> client.policies().set(path, step.policy(), call);
      case INHERIT -> client.policies().inherit(path, call);
      case QUOTA_FILES, QUOTA_BYTES, QUOTA_OFF -> client.setQuota(path, step.quota(), call);
      case CONVERT -> convert(path);
      case S3_PUT -> change(path, bytes.toArray());
      case S3_DELETE -> change(path, null);
      case S3_DELETE_VERSION -> {
        ModelDifferenceException.check(
            "the id in the answer",
            id,
            change(path + "?versionId=" + (id == 0 ? "null" : id), null).getEtag());
        yield NO_VERSION;
      }
      case S3_COPY -> send("PUT", step.to(), Map.of("x-amz-copy-source", path), new byte[0]);
      case S3_UPLOAD -> upload(path, bytes.toArray());
      case S3_DELETE_TWO -> {
        String[] first = path.split("/", 3);
        yield send(
            "POST",
            "/" + first[1] + "?delete=",
            Map.of(),
            ClientDocuments.delete(List.of(first[2], step.to().split("/", 3)[2])));
      }
      case S3_SUSPEND -> change(path + "?versioning=", ClientDocuments.versioning(false));
      case S3_TAG ->
          change(
              path + "?tagging=", ClientDocuments.tagging("tag", Integer.toString(step.number())));
      case S3_FORM -> succeeded(s3.sendForm(object(path), bytes.toArray(), invocation));
      case S3_CORS ->
          change(path + "?cors=", ClientDocuments.cors(ModelStep.origin(step.number())));
      case S3_CORS_OFF -> change(path + "?cors=", null);
    };
  }

  private static ObjectName object(String path) {
    int slash = path.indexOf('/', 1);
    return new ObjectName(path.substring(0, slash), path.substring(slash + 1));
  }

  private FileInfo change(String target, byte @Nullable [] body) {
    return send(body == null ? "DELETE" : "PUT", target, Map.of(), body);
  }

  private FileInfo send(
      String method, String target, Map<String, String> headers, byte @Nullable [] body) {
    return succeeded(s3.send(method, target, headers, body, invocation));
  }

  /** Only a success ends an invocation. The server keeps no refusal, so its id can serve again. */
  private FileInfo succeeded(PrivateS3.Answer answer) {
    invocation++;
    return FileInfo.newBuilder().setEtag(answer.versionId()).build();
  }

  /** A repeated step has the same invocation, so it finds the same upload and its parts. */
  private FileInfo upload(String path, byte[] bytes) throws InterruptedException {
    try {
      if (uploadTarget.isEmpty()) {
        byte[] begun =
            s3.send("POST", path + "?uploads=", Map.of(), new byte[0], invocation).body();
        uploadTarget =
            path
                + "?uploadId="
                + XmlElement.parse(begun, "InitiateMultipartUploadResult").textOf("UploadId");
      }
      if (partBytes == 0) {
        int own = client.objects(call.timeout()).form(object(path)).chunkSize();
        partBytes = own == 0 ? chunkSize : own;
      }
      for (int at = partEtags.size() * partBytes; at < Math.max(1, bytes.length); at += partBytes) {
        byte[] part = Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + partBytes));
        String target = uploadTarget + "&partNumber=" + (partEtags.size() + 1);
        partEtags.add(s3.send("PUT", target, Map.of(), part, invocation).etag());
      }
      FileInfo object = send("POST", uploadTarget, Map.of(), ClientDocuments.completion(partEtags));
      endUpload();
      return object;
    } catch (DefiniteFailure refusal) {
      invocation++;
      endUpload();
      throw refusal;
    }
  }

  private void endUpload() {
    uploadTarget = "";
    partBytes = 0;
    partEtags.clear();
  }

  private FileInfo convert(String folder) throws InterruptedException {
    for (FileInfo file : walk(folder)) {
      if (!file.getFolder()) {
        Policy policy = client.stat(ModelState.parent(file.getPath()), call).getPolicy();
        FileInfo stored =
            client
                .policies()
                .convert(file.getPath(), StoragePolicy.of(policy), call, Progress.NONE);
        if (policy.getDedup()) {
          var unused = client.policies().deduplicate(stored, call);
        }
      }
    }
    return NO_VERSION;
  }

  @Override
  public FileInfo stat(String path) throws InterruptedException {
    return client.stat(path, call).getInfo();
  }

  @Override
  public List<FileInfo> list(String folder) throws InterruptedException {
    return client.list(folder, "", 0, call).getEntriesList();
  }

  @Override
  public List<FileHistory> histories(String folder) throws InterruptedException {
    return client.versions().list(folder, "", call).getFilesList();
  }

  @Override
  public List<Listed> versions(String bucket) {
    return s3.versions(bucket);
  }

  @Override
  public Manifest manifest(String key, long number) throws InterruptedException {
    return client.versions().manifest(key, number, call).getManifest();
  }

  @Override
  public boolean holds(Manifest version, ModelBytes bytes) throws InterruptedException {
    FileInfo info = version.getInfo();
    ByteArrayOutputStream read = new ByteArrayOutputStream();
    client
        .versions()
        .get(
            info.getPath(),
            info.getVersion(),
            Range.WHOLE,
            read,
            Optional.empty(),
            nextCall(),
            Progress.NONE);
    byte[] expected = bytes.toArray();
    return Arrays.equals(expected, read.toByteArray())
        && Arrays.equals(expected, s3.get(info.getPath() + "?versionId=" + info.getEtag()));
  }

  @Override
  public boolean admits(String bucket, String origin) {
    return s3.admits(bucket, origin);
  }

  @Override
  public void close() {
    s3.close();
  }
}
