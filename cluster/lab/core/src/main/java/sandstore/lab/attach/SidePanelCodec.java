package sandstore.lab.attach;

import com.google.common.base.Enums;
import java.util.ArrayList;
import java.util.List;
import sandstore.lab.SidePanel;
import sandstore.proto.SheetPicture;
import sandstore.proto.SheetPiece;

/** Converts a side panel to a message and back. Pure. */
final class SidePanelCodec {

  private SidePanelCodec() {}

  static SheetPicture of(SidePanel panel) {
    SheetPicture.Builder picture =
        SheetPicture.newBuilder()
            .setWhere(panel.position())
            .setTitle(panel.title())
            .setEarlier(panel.earlier())
            .setFocus(panel.focus().word())
            .setView(panel.view())
            .setSuggests(panel.suggestion());
    for (SidePanel.Piece piece : panel.pieces()) {
      picture.addPieces(SheetPiece.newBuilder().setKind(piece.kind().name()).setText(piece.text()));
    }
    return picture.build();
  }

  /** Pieces of a kind that only a later version knows are prose. */
  static SidePanel of(SheetPicture picture) {
    List<SidePanel.Piece> pieces = new ArrayList<>();
    for (SheetPiece piece : picture.getPiecesList()) {
      var kind = Enums.getIfPresent(SidePanel.Kind.class, piece.getKind()).or(SidePanel.Kind.PROSE);
      pieces.add(new SidePanel.Piece(kind, piece.getText()));
    }
    return new SidePanel(
        picture.getWhere(),
        picture.getTitle(),
        picture.getView(),
        picture.getSuggests(),
        pieces,
        picture.hasEarlier()
            ? picture.getEarlier()
            : pieces.stream().anyMatch(SidePanelCodec::isOldMark),
        SidePanel.Focus.named(picture.getFocus()));
  }

  /** An older lab marks an earlier screen only by this text. */
  private static boolean isOldMark(SidePanel.Piece piece) {
    return piece.kind() == SidePanel.Kind.ONWARD && piece.text().startsWith("an earlier screen");
  }
}
