// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

/**
 * A change of the file {@code FOLDER/d/x}, as a command line. {@code FOLDER/other} is a second
 * file, and the local folder {@code d} has a file {@code x}.
 */
enum StoreChange {
  PUT("put --text TEXT FOLDER/d/x"),
  APPEND("append --text TEXT FOLDER/d/x"),
  REMOVE("rm FOLDER/d/x"),
  MOVE_AWAY("mv FOLDER/d/x FOLDER/TEXT"),
  MOVE_OVER("mv --replace FOLDER/other FOLDER/d/x"),
  COPY("cp FOLDER/other FOLDER/d/x"),
  MAKE_FOLDER("mkdir FOLDER/d/x"),
  RESTORE("restore FOLDER/d/x --version 1"),
  REMOVE_PARENT("rm -r FOLDER/d"),
  MOVE_PARENT("mv FOLDER/d FOLDER/TEXT"),
  PUT_FOLDER("put -r d FOLDER"),
  MULTIPART("s3 put s3:/FOLDER/d/x --text TEXT --multipart");

  private final String line;

  StoreChange(String line) {
    this.line = line;
  }

  String line(String folder, String text) {
    return line.replace("FOLDER", folder).replace("TEXT", text);
  }
}
