// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.output;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.proto.ClockStepped;
import sandstore.proto.Event;
import sandstore.proto.OperationOk;
import sandstore.proto.Picture;

final class ContentRedactorTest {
  private static final String PIN = "pin-4711";

  private final ContentRedactor redactor = new ContentRedactor(ContentPolicy.TYPED);

  private Event redacted(String event) throws IOException {
    return (Event) redactor.removeFrom(TextFormat.parse(event, Event.class));
  }

  /** Sets each field that has bytes, or whose name says that it has a content or a hash of one. */
  private static Message filled(Message.Builder message) {
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      if (field.getRealContainingOneof() == null && !field.isMapField()) {
        fill(message, field);
      }
    }
    return message.build();
  }

  private static Message.Builder fill(Message.Builder message, FieldDescriptor field) {
    Object value =
        switch (field.getJavaType()) {
          case MESSAGE -> filled(message.newBuilderForField(field));
          case BYTE_STRING -> ByteString.copyFromUtf8(PIN);
          case STRING -> field.getName().matches("shown|value|content|data|sha256") ? PIN : null;
          default -> null;
        };
    if (value == null) {
      return message;
    }
    return field.isRepeated()
        ? message.addRepeatedField(field, value)
        : message.setField(field, value);
  }

  @Test
  void noEventAndNoViewKeepsAContentOfUnknownOrigin() {
    Message view = filled(Picture.newBuilder());
    assertThat(view.toByteString().toString(ISO_8859_1)).contains(PIN);
    assertThat(redactor.removeFrom(view).toString()).doesNotContain(PIN);
    for (FieldDescriptor kind : Event.getDescriptor().getFields()) {
      Message event = fill(Event.newBuilder(), kind).build();
      assertThat(redactor.removeFrom(event).toString()).doesNotContain(PIN);
    }
  }

  @Test
  void aliasesShowOnlyWhichContentsAreEqual() throws IOException {
    OperationOk first = redacted("operation_ok { value: '6162' etag: 99 }").getOperationOk();
    OperationOk other =
        redacted("operation_ok { value: '6163' etag: 7 index: 7 }").getOperationOk();
    assertThat(List.of("6162", other.getValue())).doesNotContain(first.getValue());
    assertThat(first.getEtag()).isNotIn(0L, 99L);
    assertThat(other.getEtag()).isEqualTo(7);
    assertThat(redacted("operation_unknown { value: '6162' }").getOperationUnknown().getValue())
        .isEqualTo(first.getValue());
    assertThat(redacted("operation_ok { kind: 'rename' value: '/b' }").getOperationOk().getValue())
        .isEqualTo("/b");
    assertThat(redacted("chunk_stored { crc32c: 5 }").getChunkStored().getCrc32C()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          chunk_stored { crc32c: 5 }             | chunk_stored { crc32c: 5 }
          request_served { variant: 5 }          | request_served { variant: 5 }
          request_served { variant: 6 }          | request_served { }
          entries_appended { checksums: [6, 5] } | entries_appended { checksums: [0, 5] }
          entries_appended { checksums: [6, 7] } | entries_appended { }
          operation_ok { value: "6162" etag: 9 } | operation_ok { value: "6162" etag: 9 }
          """)
  void whatThePolicyNamesStays(String event, String expected) throws IOException {
    ContentPolicy knowing =
        new ContentPolicy() {
          @Override
          public boolean allows(String content, boolean typed) {
            return false;
          }

          @Override
          public boolean allowsChecksum(int checksum) {
            return checksum == 5;
          }

          @Override
          public boolean allowsHash(String sha256) {
            return sha256.equals("6162");
          }
        };

    assertThat(new ContentRedactor(knowing).removeFrom(TextFormat.parse(event, Event.class)))
        .isEqualTo(TextFormat.parse(expected, Event.class));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          stores "red" (node1:1);             stores "red" (node1:1)
          stores "pin" (node1:1);             stores (removed) (node1:1)
          stores "red" pin" (node1:1);        stores (removed) (node1:1)
          stores 90 B #a1b2c3 (node1:1);      stores 90 B #(removed) (node1:1)
          write content a1b2c3d4 is gone;     write content (removed) is gone
          node('node1').values['/a'] == 'pin'; (removed)
          seen('LeaderElected', true);        seen('LeaderElected', true)
          """)
  void aSentenceQuotesOnlyTypedContents(String sentence, String expected) throws IOException {
    assertThat(redacted("operation_ok { shown: 'red' typed: true }").getOperationOk().getShown())
        .isEqualTo("red");
    assertThat(redactor.removeFrom(ClockStepped.newBuilder().setSentence(sentence).build()))
        .isEqualTo(ClockStepped.newBuilder().setSentence(expected).build());
  }
}
