package dev.ordeal.harness.internal.containers.nodes;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import dev.ordeal.harness.internal.containers.engine.Engine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The result and the standard output of a command in a container. */
record Exec(boolean isSuccess, String output) {

  /** Runs a command to its end, as a user. An empty name selects that of the container. */
  static Exec run(Engine engine, String container, String user, List<String> command)
      throws IOException, InterruptedException {
    var client = engine.client();
    String id =
        client
            .execCreateCmd(container)
            .withUser(user)
            .withCmd(command.toArray(String[]::new))
            .withAttachStdout(true)
            .exec()
            .getId();
    var bytes = new ByteArrayOutputStream();
    try (var output =
        new ResultCallback.Adapter<Frame>() {
          @Override
          public void onNext(Frame frame) {
            bytes.writeBytes(frame.getPayload());
          }
        }) {
      client.execStartCmd(id).exec(output).awaitCompletion();
    }
    Long code = client.inspectExecCmd(id).exec().getExitCodeLong();
    return new Exec(code != null && code == 0, bytes.toString(StandardCharsets.UTF_8));
  }
}
