// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.reply;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import tools.jackson.databind.annotation.JsonSerialize;

/**
 * Marks a field of a result that is the user's data, such as the content of a file. JSON keeps it
 * unchanged, even where it looks like a {@link Style}.
 */
@Retention(RetentionPolicy.RUNTIME)
@JacksonAnnotationsInside
@JsonSerialize(using = JsonLines.Unchanged.class)
public @interface Verbatim {}
