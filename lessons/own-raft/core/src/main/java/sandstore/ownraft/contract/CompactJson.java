// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.contract;

import java.util.Map;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.databind.JsonNode;

/**
 * Writes the same text as {@link JsonNode#toString}, which sets up a generator for each call. A
 * search writes several small objects in each step.
 */
final class CompactJson {
  private final StringBuilder text = new StringBuilder(160);

  private CompactJson() {}

  static String of(JsonNode value) {
    CompactJson json = new CompactJson();
    json.write(value);
    return json.text.toString();
  }

  private void write(JsonNode value) {
    if (value.isInt() || value.isLong()) {
      text.append(value.longValue());
    } else if (value.isString()) {
      quote(value.stringValue());
    } else if (value.isObject()) {
      writeObject(value);
    } else if (value.isArray()) {
      writeArray(value);
    } else {
      text.append(value.isNumber() ? value.toString() : value.asString("null"));
    }
  }

  private void writeObject(JsonNode object) {
    text.append('{');
    int start = text.length();
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      separate(start);
      quote(field.getKey());
      text.append(':');
      write(field.getValue());
    }
    text.append('}');
  }

  private void writeArray(JsonNode array) {
    text.append('[');
    int start = text.length();
    for (JsonNode item : array) {
      separate(start);
      write(item);
    }
    text.append(']');
  }

  private void separate(int start) {
    if (text.length() > start) {
      text.append(',');
    }
  }

  private void quote(String word) {
    text.append('"');
    if (isPlain(word)) {
      text.append(word);
    } else {
      JsonStringEncoder.getInstance().quoteAsString(word, text);
    }
    text.append('"');
  }

  private static boolean isPlain(String word) {
    for (int i = 0; i < word.length(); i++) {
      char letter = word.charAt(i);
      if (letter < ' ' || letter == '"' || letter == '\\') {
        return false;
      }
    }
    return true;
  }
}
