package sandstore.node.metadata;

import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.MemberEntry;
import sandstore.wire.NodeId;

/**
 * A namespace as text:
 *
 * <pre>
 * /
 *   docs/
 *     a.txt  v2 etag 7 70000 bytes
 *       00000000000000aa-0-0 65536 node1 node2 node3
 *       00000000000000aa-1-0 4464 node2 node3 node1
 * garbage 00000000000000a9-0-0
 * session 1 of alice: acknowledged below 3, answers 3 4
 * </pre>
 */
public final class NamespaceText {
  private final StringBuilder out = new StringBuilder();
  private final ChunkRecords chunks;

  private NamespaceText(ChunkRecords chunks) {
    this.chunks = chunks;
  }

  public static String of(Namespace namespace) {
    NamespaceText text = new NamespaceText(namespace.chunks);
    text.out.append("/\n");
    text.draw(namespace.tree.root(), "  ");
    namespace
        .versions
        .files()
        .forEach((path, history) ->
            history
                .versions()
                .forEach(older -> {
                  text.out
                      .append(
                          older.removedIndex() == 0
                              ? "older "
                              : older.hasContent() ? "removed " : "marker ")
                      .append(path);
                  text.draw(older.file(), "  ");
                }));
    namespace
        .versions
        .folders()
        .keySet()
        .forEach(path -> text.out.append("removed ").append(path).append("/\n"));
    GarbageMarks garbage = namespace.chunks.garbage();
    text.drawGarbage("garbage, old", garbage.old());
    text.drawGarbage("garbage", garbage.young());
    if (!namespace.draining().isEmpty()) {
      text.out.append("draining ").append(names(namespace.draining())).append('\n');
    }
    namespace.sessions.byId().values().forEach(text::draw);
    namespace.members().all().forEach(text::draw);
    return text.out.toString();
  }

  private void draw(Folder folder, String indent) {
    for (var entry : folder.entries()) {
      out.append(indent).append(entry.getKey());
      if (entry.getValue() instanceof Folder child) {
        out.append("/\n");
        draw(child, indent + "  ");
      } else if (entry.getValue() instanceof FileVersion file) {
        draw(file, indent + "  ");
      }
    }
  }

  private void draw(FileVersion file, String indent) {
    out.append("  v").append(file.version()).append(" etag ").append(file.etag());
    out.append(' ').append(file.length()).append(" bytes\n");
    for (PlacedChunk committed : file.chunks()) {
      PlacedChunk chunk = chunks.current(committed);
      out.append(indent).append(chunk.name()).append(' ').append(chunk.length()).append(' ');
      out.append(names(chunk.replicas()));
      int owners = chunks.owners().of(chunk.name());
      out.append(owners == 1 ? "" : ", " + owners + " owners");
      out.append('\n');
    }
  }

  private static String names(Collection<NodeId> nodes) {
    return nodes.stream()
        .map(node -> node.equals(NodeId.NONE) ? "-" : node.name())
        .collect(Collectors.joining(" "));
  }

  private void drawGarbage(String label, Iterable<ChunkName> marks) {
    StringBuilder line = new StringBuilder();
    marks.forEach(name -> line.append(' ').append(name));
    if (!line.isEmpty()) {
      out.append(label).append(line).append('\n');
    }
  }

  private void draw(MemberEntry member) {
    out.append(member.getNode()).append(" generation ").append(member.getGeneration());
    out.append(", ").append(member.getState().name().toLowerCase(Locale.ROOT));
    out.append(" in ").append(member.getZone());
    out.append(", has entries up to ").append(member.getDurableIndex()).append('\n');
  }

  private void draw(ClientSession session) {
    out.append("session ").append(session.id()).append(" of ").append(session.client());
    out.append(": acknowledged below ").append(session.acknowledgedBelow());
    if (!session.answers().isEmpty()) {
      out.append(", answers");
      session.answers().keySet().forEach(sequence -> out.append(' ').append(sequence));
    }
    out.append('\n');
  }
}
