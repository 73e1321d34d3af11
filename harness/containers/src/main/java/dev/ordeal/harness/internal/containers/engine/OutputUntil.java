package dev.ordeal.harness.internal.containers.engine;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.AsyncDockerCmd;
import com.github.dockerjava.api.model.Frame;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Reads the output of a container until it contains a text, or ends. */
public final class OutputUntil extends ResultCallback.Adapter<Frame> {
  private final StringBuffer text = new StringBuffer();
  private final String awaited;

  private OutputUntil(String awaited) {
    this.awaited = awaited;
  }

  /** Runs a command that streams such output, and returns what it has read. */
  public static String read(AsyncDockerCmd<?, Frame> command, String awaited)
      throws IOException, InterruptedException {
    try (var output = new OutputUntil(awaited)) {
      command.exec(output).awaitCompletion();
      return output.text.toString();
    }
  }

  @Override
  public void onNext(Frame frame) {
    text.append(new String(frame.getPayload(), StandardCharsets.UTF_8));
    if (text.indexOf(awaited) >= 0) {
      onComplete();
    }
  }
}
