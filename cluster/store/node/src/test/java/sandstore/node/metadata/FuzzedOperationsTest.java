package sandstore.node.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import sandstore.fuzz.Anything;
import sandstore.fuzz.Tally;
import sandstore.proto.ChunkRef;
import sandstore.proto.FileInfo;
import sandstore.proto.Manifest;
import sandstore.proto.OpenSession;
import sandstore.proto.Operation;
import sandstore.proto.SnapshotHeader;
import sandstore.proto.SnapshotRecord;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.PackedChunkList;
import sandstore.wire.chunk.Redundancy;

/** Names, operations, snapshots and manifests from an untrusted source. */
final class FuzzedOperationsTest {
  private static final int NAMES = 3000;
  private static final int OPERATIONS = 4000;
  private static final int SNAPSHOTS = 1000;
  private static final int MANIFESTS = 1500;

  @Test
  void aNameIsAPathOrRefused() {
    Tally tally = new Tally("names", Set.of(DefiniteFailure.class));
    for (long seed = 0; seed < NAMES; seed++) {
      Anything anything = new Anything(seed);
      String name = anything.below(2) == 0 ? anything.word() : "/" + anything.characters(300);
      tally.tried(
          seed,
          name,
          () -> {
            String path = CheckedPath.parse(name).toString();
            assertThat(path).startsWith("/").doesNotContain("\u0000", "/../", "/./");
            assertThat(path.chars()).noneMatch(Character::isISOControl);
            assertThat(CheckedPath.parse(path).toString()).isEqualTo(path);
          });
    }
    assertThat(tally.total()).isEqualTo(NAMES);
    assertThat(tally.refused()).isGreaterThan(NAMES / 10);
  }

  /** An operation that was committed has to be applied, whatever is in it, or every node stops. */
  @Test
  void anOperationIsAppliedOrFails() throws IOException {
    Namespace namespace =
        Chunks.file(List.of(List.of(NodeId.of(1), NodeId.of(2)), List.of(NodeId.of(3))));
    Tally tally = new Tally("operations", Set.of(DefiniteFailure.class));
    Operation open =
        Operation.newBuilder().setOpenSession(OpenSession.getDefaultInstance()).build();
    long session = 1;
    for (long seed = 0; seed < OPERATIONS; seed++) {
      if (seed % 50 == 49) { // a random operation can end the session, or use up its numbers
        session = namespace.lastIndex() + 1;
        namespace = namespace.apply(open, session).next();
      }
      Anything anything = new Anything(seed);
      Operation.Builder operation =
          ((Operation) anything.message(Operation.getDefaultInstance())).toBuilder();
      if (anything.below(2) == 0) {
        makePlausible(operation, anything);
      }
      if (anything.below(4) > 0) {
        operation.setSession(session).setSequence(seed + 2).setAcknowledgedBelow(seed + 1);
        operation.setAtMillis(anything.below(1000)); // else the session is soon over
      } else {
        operation.setAtMillis(Math.min(operation.getAtMillis(), 1000));
      }
      Namespace before = namespace;
      Operation made = Operation.parseFrom(operation.build().toByteArray()); // as from the log
      Namespace[] after = {namespace};
      tally.tried(
          seed,
          made,
          () -> {
            Namespace.Step step = before.apply(made, before.lastIndex() + 1);
            after[0] = step.next();
            if (step.result().hasFailure()) {
              throw new DefiniteFailure(step.result().getFailure());
            }
          });
      namespace = after[0];
      assertThat(namespace.stateHash()).as("seed %d", seed).isEqualTo(namespace.recomputeHash());
    }
    assertThat(tally.total()).isEqualTo(OPERATIONS);
    assertThat(tally.refused()).as("some take effect").isBetween(OPERATIONS / 2, OPERATIONS - 50);
  }

  /** Clears most fields and names valid paths. Otherwise almost no operation passes all checks. */
  private static void makePlausible(Operation.Builder operation, Anything anything) {
    operation
        .getAllFields()
        .forEach((kind, value) -> {
          if (value instanceof Message message) {
            Message.Builder plain = message.toBuilder();
            for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
              if (Set.of("path", "from", "to").contains(field.getName())
                  && !field.isRepeated()
                  && field.getType() == FieldDescriptor.Type.STRING) {
                plain.setField(
                    field, "/" + anything.below(4) + (anything.below(2) == 0 ? "" : "/a"));
              } else if (anything.below(4) > 0) {
                plain.clearField(field);
              }
            }
            operation.setField(kind, plain.build());
          }
        });
  }

  @Test
  void aSnapshotIsReadOrRefused() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    NamespaceCodec.write(Chunks.file(List.of(List.of(NodeId.of(1)), List.of(NodeId.of(2)))), out);
    byte[] good = out.toByteArray();
    Tally tally = new Tally("snapshots", Set.of(IOException.class));
    for (long seed = 0; seed < SNAPSHOTS; seed++) {
      Anything anything = new Anything(seed);
      byte[] bad = anything.below(8) == 0 ? anything.bytes(2000) : anything.damaged(good);
      tally.tried(
          seed, bad.length + " bytes", () -> NamespaceCodec.read(new ByteArrayInputStream(bad)));
    }
    assertThat(tally.total()).isEqualTo(SNAPSHOTS);
    assertThat(tally.refused()).isGreaterThan(SNAPSHOTS / 2);
  }

  /** The records are wrong, but the checksum is right. So only the reader can refuse them. */
  @Test
  void aSnapshotWithTheRightChecksumIsReadOrRefused() throws IOException {
    Namespace good = Chunks.file(List.of(List.of(NodeId.of(1)), List.of(NodeId.of(2))));
    Tally tally = new Tally("records", Set.of(DamagedSnapshotException.class));
    for (long seed = 0; seed < SNAPSHOTS; seed++) {
      byte[] bad = withOneWrongRecord(good, new Anything(seed));
      tally.tried(
          seed,
          bad.length + " bytes",
          () -> {
            try {
              Namespace read = NamespaceCodec.read(new ByteArrayInputStream(bad));
              assertThat(read.recomputeHash()).isEqualTo(good.stateHash());
            } catch (DamagedSnapshotException e) {
              assertThat(e).hasMessageNotContaining("checksum");
              throw e;
            }
          });
    }
    assertThat(tally.refused()).isBetween(tally.total() / 2, SNAPSHOTS - 5);
  }

  private static byte[] withOneWrongRecord(Namespace good, Anything anything) throws IOException {
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    NamespaceCodec.write(good, written);
    var in = new MessageFrames.Reader(new ByteArrayInputStream(written.toByteArray()));
    List<Message> records = new ArrayList<>(List.of(SnapshotHeader.parseFrom(in.read())));
    for (byte[] bytes = in.read(); bytes != null; bytes = in.read()) {
      records.add(SnapshotRecord.parseFrom(bytes));
    }
    int at = anything.below(records.size());
    if (anything.below(2) == 0) {
      records.add(at + 1, anything.message(SnapshotRecord.getDefaultInstance()));
    } else {
      records.set(at, anything.damaged(records.get(at)));
    }
    ByteArrayOutputStream bad = new ByteArrayOutputStream();
    var out = new MessageFrames.Writer(bad);
    for (Message record : records) {
      if (record.getSerializedSize() > 0) {
        out.write(record);
      }
    }
    out.end();
    return bad.toByteArray();
  }

  /** A manifest that is accepted lists each byte of its file once, and can be packed again. */
  @Test
  void aManifestIsReadOrRefused() {
    PackedChunkList.Packer packer = new PackedChunkList.Packer(3);
    for (int chunk = 0; chunk < 3; chunk++) {
      packer.add(7, chunk, chunk / 2, 1000 + chunk, Redundancy.of(0, 0), List.of(1 + chunk, 4));
    }
    Manifest good =
        Manifest.newBuilder()
            .setInfo(FileInfo.newBuilder().setChunkSize(100).setLength(250))
            .setPacked(packer.build())
            .build();
    Tally tally =
        new Tally("manifests", Set.of(DefiniteFailure.class, IllegalArgumentException.class));
    for (long seed = 0; seed < MANIFESTS; seed++) {
      Anything anything = new Anything(seed);
      Manifest bad = (Manifest) (seed % 4 == 0 ? anything.message(good) : anything.damaged(good));
      tally.tried(seed, bad, () -> readManifest(bad));
    }
    assertThat(tally.refused()).isBetween(tally.total() / 10, MANIFESTS * 9 / 10);
  }

  private static void readManifest(Manifest manifest) {
    int chunkSize = manifest.getInfo().getChunkSize();
    long length = manifest.getInfo().getLength();
    List<ChunkRef> chunks =
        List.copyOf(new PackedChunkList(manifest.getPacked(), chunkSize, length));
    List<Long> lengths =
        chunks.stream().map(c -> c.getPlain() == 0 ? c.getLength() : (long) c.getPlain()).toList();
    assertThat(lengths).allMatch(bytes -> bytes > 0 && bytes <= chunkSize);
    assertThat(lengths.stream().mapToLong(Long::longValue).sum()).isEqualTo(length);
    assertThat(List.copyOf(new PackedChunkList(PackedChunkList.pack(chunks), chunkSize, length)))
        .isEqualTo(chunks);
  }
}
