package com.alipay.sofa.jraft.rpc;

/**
 * Replaces JRaft's registry of message classes, which only its Bolt transport and its own file
 * formats need. The original {@code load} reads the descriptors of all messages, which takes a
 * twelfth of a node's start time.
 */
public final class ProtobufMsgFactory {
  private ProtobufMsgFactory() {}

  /** Called by JRaft's client service when its class is initialised. */
  public static void load() {}
}
