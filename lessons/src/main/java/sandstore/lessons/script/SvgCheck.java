// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.util.Locale;
import java.util.Set;
import javax.xml.XMLConstants;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.Attributes;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.ext.DefaultHandler2;
import sandstore.lab.syntax.UsageException;

/**
 * Refuses an SVG that has a script, or embeds another file. The page shows each image in an {@code
 * img}, where neither works. But a reader can also open the file of a pack or a handout by itself.
 */
final class SvgCheck extends DefaultHandler2 {
  private static final String SVG = "http://www.w3.org/2000/svg";
  private static final Set<String> ACTIVE =
      Set.of("script", "iframe", "frame", "embed", "object", "meta", "link", "base", "form");

  private boolean hasRoot;

  private SvgCheck() {}

  /**
   * @throws UsageException if the bytes are no SVG, or not a passive one
   */
  static void requirePassive(byte[] bytes) {
    try {
      SAXParserFactory factory = SAXParserFactory.newDefaultNSInstance();
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      var parser = factory.newSAXParser();
      SvgCheck check = new SvgCheck();
      parser.setProperty("http://xml.org/sax/properties/declaration-handler", check);
      parser.parse(new ByteArrayInputStream(bytes), check);
    } catch (SAXException | IOException | ParserConfigurationException e) {
      throw notSvg();
    }
  }

  private static UsageException notSvg() {
    return new UsageException("the file is no well-formed SVG; export it again");
  }

  private static UsageException refusal(String what) {
    return new UsageException("an SVG may have no " + what + "; export it as plain SVG or as PNG");
  }

  @Override
  public void startElement(String space, String name, String qualified, Attributes attributes) {
    if (!hasRoot && !(space.equals(SVG) && name.equals("svg"))) {
      throw notSvg();
    }
    hasRoot = true;
    if (ACTIVE.contains(name.toLowerCase(Locale.ROOT))) {
      throw refusal("element " + name);
    }
    for (int i = 0; i < attributes.getLength(); i++) {
      String key = attributes.getLocalName(i).toLowerCase(Locale.ROOT);
      String value = attributes.getValue(i).replaceAll("\\s", "").toLowerCase(Locale.ROOT);
      if ((key.startsWith("on") && attributes.getURI(i).isEmpty())
          || value.contains("javascript:")) {
        throw refusal("script");
      }
      String allowed =
          name.equals("a") ? "#.*|https?://.*" : "#.*|data:image/(png|jpe?g|gif)[;,].*";
      if (key.matches("href|src") && !value.matches(allowed)) {
        throw refusal("reference to another file");
      }
    }
  }

  @Override
  public void processingInstruction(String target, String data) {
    if (target.equals("xml-stylesheet")) {
      throw refusal("reference to another file");
    }
  }

  @Override
  public void externalEntityDecl(String name, String publicId, String systemId) {
    throw refusal("reference to another file");
  }

  /** Many programs name the DTD of SVG. It is never loaded. */
  @Override
  public InputSource resolveEntity(String name, String publicId, String base, String systemId) {
    return new InputSource(new StringReader(""));
  }
}
