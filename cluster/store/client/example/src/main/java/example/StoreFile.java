package example;

import java.nio.file.Path;
import sandstore.client.Sandstore;

/** Stores a file in a running lab, and reads it back. */
public final class StoreFile {
  private StoreFile() {}

  public static void main(String[] arguments) throws Exception {
    if (arguments.length != 3) {
      System.err.println("usage: StoreFile LAB_HOME FILE COPY");
      System.exit(2);
    }
    try (Sandstore store = Sandstore.connect(Path.of(arguments[0]))) {
      store.put(Path.of(arguments[1]), "/example");
      long bytes = store.get("/example", Path.of(arguments[2])).getLength();
      System.out.println("stored and read " + bytes + " bytes");
    }
  }
}
