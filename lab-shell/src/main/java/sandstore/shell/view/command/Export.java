package sandstore.shell.view.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.awt.Color;
import java.awt.Font;
import java.awt.FontMetrics;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.util.List;
import java.util.Locale;
import javax.imageio.ImageIO;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.output.OutputFile;
import sandstore.lab.reply.Markup;
import sandstore.lab.syntax.UsageException;
import sandstore.shell.view.Moment;
import sandstore.shell.view.TimeSteps;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Palette;
import sandstore.shell.view.draw.Theme;
import sandstore.shell.view.screen.Frame;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Writes a view to a file: a picture ({@code .png .svg .txt}) of one moment, or a film ({@code
 * .cast}).
 */
record Export(EventTimeline timeline, FrameSize size, ViewOptions options) {
  private static final int FRAMES_A_SECOND = 5;
  static final String FONT = "DejaVu Sans Mono";
  private static final int FONT_SIZE = 16;
  private static final char DOTS = '\u2800';
  private static final String SVG =
      """
      <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %s %s" font-family="monospace" \
      font-size="13" xml:space="preserve">
      <rect width="100%%" height="100%%" fill="%s"/>
      """;
  private static final String SVG_RECTANGLE =
      "<rect x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\" fill=\"%s\"/>\n";
  private static final String SVG_TEXT =
      "<text x=\"%s\" y=\"%s\" textLength=\"%s\" fill=\"%s\"%s>%s</text>\n";

  /**
   * @param at the moment of a picture; a film shows the whole timeline
   */
  void write(OutputFile file, long at) throws IOException {
    switch (ExportFormat.of(file.path())) {
      case CAST -> file.write(this::writeCast);
      case PNG -> file.write(out -> png(out, frame(at)));
      case SVG -> file.write(svg(frame(at), options.theme()));
      case TXT -> file.write(frame(at).lines());
      case HTML -> throw new IllegalArgumentException("a replay is no picture");
    }
  }

  private Canvas frame(long nanos) {
    long order = TimeSteps.orderAt(timeline, nanos);
    Moment moment = new Moment(timeline.viewAt(order), timeline, order, nanos, false);
    return Frame.draw(size, moment, options, 0);
  }

  /**
   * Asciicast, version 2: a header, then one line for each frame that differs from the one before.
   */
  private void writeCast(OutputStream file) throws IOException {
    try (BufferedWriter out = new BufferedWriter(new OutputStreamWriter(file, UTF_8))) {
      out.write(
          "{\"version\": 2, \"width\": %s, \"height\": %s, \"title\": \"Sandstore Lab: %s\"}\n"
              .formatted(size.columns(), size.rows(), options.view()));
      long begin = timeline.event(timeline.first()).map(LabEvent::receivedNanos).orElse(0L);
      long end = timeline.event(timeline.last()).map(LabEvent::receivedNanos).orElse(begin);
      List<String> before = List.of();
      long pause = 1_000_000_000 / FRAMES_A_SECOND;
      for (long t = begin; t < end + pause; t += pause) { // the last frame has the last event
        List<String> rows = frame(t).ansi(options.theme());
        StringBuilder data = new StringBuilder(before.isEmpty() ? "\u001b[2J\u001b[?25l" : "");
        for (int y = 0; y < rows.size(); y++) {
          if (before.isEmpty() || !rows.get(y).equals(before.get(y))) {
            data.append("\u001b[").append(y + 1).append(";1H").append(rows.get(y));
          }
        }
        if (data.length() > 0) {
          StringBuilder text = new StringBuilder();
          JsonStringEncoder.getInstance().quoteAsString(data, text);
          double seconds = (t - begin) / 1e9;
          out.write(String.format(Locale.ROOT, "[%.3f, \"o\", \"%s\"]\n", seconds, text));
        }
        before = rows;
      }
    }
  }

  private void png(OutputStream file, Canvas canvas) throws IOException {
    if (ModuleLayer.boot().findModule("java.desktop").isEmpty()) { // as in the container image
      throw new UsageException("this Java cannot draw a .png", "use .svg");
    }
    System.setProperty("java.awt.headless", "true"); // no Dock icon on macOS, and no X server
    Font font = new Font(FONT, Font.PLAIN, FONT_SIZE);
    FontMetrics metrics =
        new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB).createGraphics().getFontMetrics(font);
    int w = metrics.charWidth('m');
    int h = metrics.getHeight();
    BufferedImage image =
        new BufferedImage(canvas.width() * w, canvas.height() * h, BufferedImage.TYPE_INT_RGB);
    Graphics2D g = image.createGraphics();
    g.setRenderingHint(
        RenderingHints.KEY_TEXT_ANTIALIASING, RenderingHints.VALUE_TEXT_ANTIALIAS_ON);
    g.setFont(font);
    for (int y = 0; y < canvas.height(); y++) {
      for (int x = 0; x < canvas.width(); x++) {
        Theme.Look look = options.theme().look(canvas.inkAt(x, y));
        g.setColor(new Color(Palette.background(look, options.theme())));
        g.fillRect(x * w, y * h, w, h);
      }
    }
    for (int y = 0; y < canvas.height(); y++) {
      for (int x = 0; x < canvas.width(); x++) {
        String cell = canvas.cellAt(x, y);
        if (!cell.isBlank()) {
          Theme.Look look = options.theme().look(canvas.inkAt(x, y));
          g.setFont(look.bold() ? font.deriveFont(Font.BOLD) : font);
          g.setColor(new Color(Palette.foreground(look, options.theme())));
          int dots = cell.charAt(0) - DOTS;
          if (dots >= 0 && dots <= 0xff) {
            dots(g, dots, x * w, y * h, w, h);
          } else {
            g.drawString(cell, x * w, y * h + metrics.getAscent());
          }
        }
      }
    }
    g.dispose();
    try (var out = new MemoryCacheImageOutputStream(file)) {
      ImageIO.write(image, "png", out);
    }
  }

  /** Draws the dots of a braille character, because few fonts have them. */
  private static void dots(Graphics2D g, int bits, int x, int y, int w, int h) {
    for (int dy = 0; dy < 4; dy++) {
      for (int dx = 0; dx < 2; dx++) {
        if ((bits & Canvas.brailleBit(dx, dy)) != 0) {
          g.fillRect(x + (2 * dx + 1) * w / 4 - 1, y + (2 * dy + 1) * h / 8 - 1, 2, 2);
        }
      }
    }
  }

  /** Cells of 8 x 17 units, for a monospaced font. */
  static String svg(Canvas canvas, Theme theme) {
    int w = 8;
    int h = 17;
    StringBuilder out = new StringBuilder();
    out.append(
        SVG.formatted(
            canvas.width() * w,
            canvas.height() * h,
            Palette.hex(Palette.defaultBackground(theme))));
    for (int y = 0; y < canvas.height(); y++) {
      int x = 0;
      while (x < canvas.width()) {
        int from = x;
        Ink ink = canvas.inkAt(x, y);
        StringBuilder text = new StringBuilder();
        while (x < canvas.width() && canvas.inkAt(x, y) == ink) {
          text.append(canvas.cellAt(x++, y));
        }
        run(out, theme, ink, text.toString(), from * w, y * h, (x - from) * w, h);
      }
    }
    return out.append("</svg>\n").toString();
  }

  private static void run(
      StringBuilder out, Theme theme, Ink ink, String text, int x, int y, int w, int h) {
    Theme.Look look = theme.look(ink);
    int back = Palette.background(look, theme);
    if (back != Palette.defaultBackground(theme)) {
      out.append(SVG_RECTANGLE.formatted(x, y, w, h, Palette.hex(back)));
    }
    if (!text.isBlank()) {
      String safe = Markup.element(text);
      String weight = look.bold() ? " font-weight=\"bold\"" : "";
      String colour = Palette.hex(Palette.foreground(look, theme));
      out.append(SVG_TEXT.formatted(x, y + 13, w, colour, weight, safe));
    }
  }
}
