// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.program;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.Charset;
import java.util.Arrays;

/**
 * Calls functions of the C library on 64-bit Linux. There, each number and each pointer travels in
 * one register, so one handle serves all functions. Each further handle would slow the start.
 */
final class LibC {
  private static final int ARGUMENTS = 5;
  private static final Charset FILE_NAMES = Charset.forName(System.getProperty("sun.jnu.encoding"));

  @SuppressWarnings("restricted")
  private static final MethodHandle FUNCTION =
      Linker.nativeLinker()
          .downcallHandle(
              FunctionDescriptor.of(
                  JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));

  private LibC() {}

  /** Calls a function that returns an {@code int}. Missing arguments are 0. */
  static int call(String function, long... arguments) {
    MemorySegment address = Linker.nativeLinker().defaultLookup().findOrThrow(function);
    long[] all = Arrays.copyOf(arguments, ARGUMENTS);
    try {
      return (int) (long) FUNCTION.invokeExact(address, all[0], all[1], all[2], all[3], all[4]);
    } catch (Throwable e) {
      throw new IllegalStateException("failed to call " + function, e);
    }
  }

  /** The address of a copy of the text, which is never freed. */
  static long text(String text) {
    byte[] bytes = text.getBytes(FILE_NAMES);
    return Arena.global()
        .allocate(bytes.length + 1)
        .copyFrom(MemorySegment.ofArray(bytes))
        .address();
  }

  /** The address of a copy of the numbers, which is never freed. */
  static long numbers(long... numbers) {
    return Arena.global().allocateFrom(JAVA_LONG, numbers).address();
  }
}
