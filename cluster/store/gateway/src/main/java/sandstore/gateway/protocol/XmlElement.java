package sandstore.gateway.protocol;

import com.google.common.base.CharMatcher;
import com.google.common.base.Utf8;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** An element of a document, without attributes and namespace. */
public record XmlElement(String name, String text, List<XmlElement> children) {
  private static final int MAX_DEPTH = 8;
  private static final int MAX_ELEMENTS = 60_000;

  /**
   * Reads a document.
   *
   * @throws S3Exception MalformedXML, also for another root and for a document type, which could
   *     define entities
   */
  public static XmlElement parse(byte[] bytes, String root) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    // The parser would print encoding errors on the terminal.
    S3Error.MALFORMED_XML.unless(Utf8.isWellFormed(bytes), "The XML is not UTF-8.");
    String text =
        CharMatcher.anyOf("\ufeff \t\r\n")
            .trimLeadingFrom(new String(bytes, StandardCharsets.UTF_8));
    S3Error.MALFORMED_XML.unless(
        !text.contains("<!DOCTYPE"), "The XML must have no document type and no entities.");
    try {
      XMLStreamReader in = factory.createXMLStreamReader(new StringReader(text));
      in.nextTag();
      S3Error.MALFORMED_XML.unless(
          in.getLocalName().equals(root), "The root element must be " + root + ".");
      return read(in, 1, new AtomicInteger());
    } catch (XMLStreamException e) {
      throw S3Error.MALFORMED_XML.because("The body is not well-formed XML.");
    }
  }

  private static XmlElement read(XMLStreamReader in, int depth, AtomicInteger count)
      throws XMLStreamException {
    S3Error.MALFORMED_XML.unless(
        depth <= MAX_DEPTH && count.incrementAndGet() <= MAX_ELEMENTS,
        "The XML has too many elements or levels.");
    String name = in.getLocalName();
    StringBuilder text = new StringBuilder();
    List<XmlElement> children = new ArrayList<>();
    while (in.next() != XMLStreamConstants.END_ELEMENT) {
      if (in.isStartElement()) {
        children.add(read(in, depth + 1, count));
      } else if (in.isCharacters()) {
        text.append(in.getText());
      }
    }
    return new XmlElement(name, text.toString(), List.copyOf(children));
  }

  public List<XmlElement> all(String child) {
    return children.stream().filter(c -> c.name.equals(child)).toList();
  }

  /** The text of the first child with this name; empty if there is none. */
  public String textOf(String child) {
    return all(child).stream().findFirst().map(XmlElement::text).orElse("");
  }
}
