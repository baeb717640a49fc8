package sandstore.node.service;

import io.grpc.stub.StreamObserver;
import java.util.List;
import sandstore.proto.Consistency;
import sandstore.proto.FileInfo;
import sandstore.proto.ListObjectsRequest;
import sandstore.proto.ListObjectsResponse;
import sandstore.proto.ListRequest;
import sandstore.proto.ListResponse;
import sandstore.proto.MetadataServiceGrpc;
import sandstore.proto.ProposeRequest;
import sandstore.proto.ProposeResponse;
import sandstore.proto.StatRequest;
import sandstore.proto.StatResponse;
import sandstore.proto.VersionsRequest;
import sandstore.proto.VersionsResponse;

/** The gRPC service for names, folders and sessions. */
public final class MetadataEndpoint extends MetadataServiceGrpc.MetadataServiceImplBase {
  /** The most entries in one answer. */
  private static final int MAX_PAGE = 1000;

  private final NamespaceAccess access;

  public MetadataEndpoint(NamespaceAccess access) {
    this.access = access;
  }

  @Override
  public void propose(ProposeRequest request, StreamObserver<ProposeResponse> to) {
    boolean accepted =
        switch (request.getOperation().getKindCase()) {
          case OPEN_SESSION,
              CLOSE_SESSION,
              MAKE_FOLDER,
              REMOVE,
              RENAME,
              SET_QUOTA,
              SET_POLICY,
              COPY_FILE,
              RESTORE,
              REMOVE_VERSIONS,
              JOIN_FILES,
              REMOVE_OBJECTS,
              SET_BUCKET_ATTRIBUTE ->
              true;
          default -> false;
        };
    UnaryReply.replyAsync(
        to, () -> access.propose(request.getOperation(), accepted, "MetadataService"));
  }

  @Override
  public void stat(StatRequest request, StreamObserver<StatResponse> to) {
    String path = request.getPath();
    boolean toPut = request.getToPut();
    String leader = toPut ? access.journal().leaderName() : "";
    access.replyAtOnce(
        to,
        request.getConsistency(),
        (namespace, stamp) -> {
          if (toPut && !request.getSha256().isEmpty()) {
            return StatResponse.newBuilder()
                .setStamp(stamp)
                .setMatches(
                    namespace.equalFiles().count(path, request.getLength(), request.getSha256()))
                .build();
          }
          int depth = request.getBucketDepth();
          var info =
              toPut
                  ? namespace.beforePut(path, depth, request.getLength())
                  : namespace.stat(namespace.resolve(path, depth));
          var answer = StatResponse.newBuilder().setInfo(info).setStamp(stamp).setLeader(leader);
          int matches =
              toPut
                  ? namespace.equalFiles().count(path, request.getLength(), request.getSha256())
                  : 0;
          answer.setMatches(matches);
          if ((info.getFolder() || toPut) && !namespace.policyFolder(path).isEmpty()) {
            answer
                .setPolicyFolder(namespace.policyFolder(path))
                .setPolicy(namespace.policy(path).toProto());
          }
          return answer.build();
        });
  }

  /** Lists on another thread, because a page can skip many keys. */
  @Override
  public void listObjects(ListObjectsRequest request, StreamObserver<ListObjectsResponse> to) {
    access.replyLater(to, Consistency.LINEARIZABLE, namespace -> namespace.listObjects(request));
  }

  @Override
  public void versions(VersionsRequest request, StreamObserver<VersionsResponse> to) {
    access.replyLater(
        to, request.getConsistency(), namespace -> namespace.versionQueries().list(request));
  }

  @Override
  public void list(ListRequest request, StreamObserver<ListResponse> to) {
    int limit = request.getLimit() == 0 ? MAX_PAGE : Math.min(request.getLimit(), MAX_PAGE);
    access.reply(
        to,
        request.getConsistency(),
        (namespace, stamp) -> {
          List<FileInfo> entries = namespace.list(request.getPath(), request.getAfter(), limit + 1);
          boolean more = entries.size() > limit;
          List<FileInfo> page = more ? entries.subList(0, limit) : entries;
          return ListResponse.newBuilder()
              .addAllEntries(page)
              .setMore(more)
              .setStamp(stamp)
              .build();
        });
  }
}
