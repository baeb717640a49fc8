package sandstore.lab.reply;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Map;

/** The fields of a result from another process, which may be of another release. */
public record ReceivedFields(@JsonValue Map<String, ?> byName) {}
