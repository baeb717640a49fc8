/**
 * Replaces one class of JRaft. The replacement has the same name, and comes first on the class
 * path.
 *
 * <p>When you upgrade JRaft, check that {@code AbstractClientService} still calls only {@code
 * load}.
 *
 * <p>The package is not {@code @NullMarked}, because that would also apply to JRaft's classes.
 */
package com.alipay.sofa.jraft.rpc;
