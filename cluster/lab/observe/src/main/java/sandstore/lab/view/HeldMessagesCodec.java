package sandstore.lab.view;

import java.util.List;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.proto.GatePicture;
import sandstore.proto.HeldPicture;
import sandstore.wire.NodeId;

/** Converts a {@link HeldMessagesView} to a message and back, without loss. */
final class HeldMessagesCodec {
  private HeldMessagesCodec() {}

  static GatePicture of(HeldMessagesView view) {
    GatePicture.Builder picture = GatePicture.newBuilder().addAllRules(view.rules());
    for (Held h : view.held()) {
      HeldPicture.Builder held = picture.addHeldBuilder();
      held.setOrder(h.order()).setHolder(h.holder().name()).setMessage(h.message());
    }
    return picture.build();
  }

  static HeldMessagesView decode(GatePicture picture) {
    return new HeldMessagesView(
        List.copyOf(picture.getRulesList()),
        picture.getHeldList().stream()
            .map(h -> new Held(h.getOrder(), new NodeId(h.getHolder()), h.getMessage()))
            .toList());
  }
}
