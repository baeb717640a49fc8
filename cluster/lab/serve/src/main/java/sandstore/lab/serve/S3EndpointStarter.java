// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import com.google.auto.service.AutoService;
import sandstore.lab.Lab;

/** Implements {@link S3Endpoint#start}, whose own module must not depend on the lab. */
@AutoService(S3Endpoint.Starter.class)
public final class S3EndpointStarter implements S3Endpoint.Starter {
  @Override
  public S3Endpoint start(AutoCloseable candidate) {
    if (candidate instanceof Lab lab) {
      return RunningServer.startS3(lab).endpoint();
    }
    throw new IllegalArgumentException("no server was started: the argument is not a Lab");
  }
}
