package dev.ordeal.harness.internal.containers.swarm;

import com.github.dockerjava.api.model.Info;
import com.github.dockerjava.transport.SSLConfig;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.engine.ApiVersion;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.EngineApi;
import dev.ordeal.harness.internal.containers.engine.EngineDiagnosis;
import dev.ordeal.harness.internal.containers.engine.EngineSettings;
import dev.ordeal.harness.internal.containers.engine.EngineSettings.Setting;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;

/**
 * A connection to the Docker engine on one machine of a Docker Swarm. It is independent of the
 * connection that Testcontainers makes by itself.
 */
record SwarmEngine(EngineAccess access, Engine engine, Info info, Optional<SshTunnel> tunnel)
    implements AutoCloseable {

  /**
   * Connects to an engine.
   *
   * @throws SetupFailure if the engine is not usable
   */
  static SwarmEngine connect(EngineAccess access) {
    var tunnel =
        Optional.of(access.host())
            .filter(host -> "ssh".equals(host.getScheme()))
            .map(SshTunnel::open);
    try {
      return connect(access, tunnel.map(SshTunnel::address).orElse(access.host()), tunnel);
    } catch (RuntimeException failure) {
      tunnel.ifPresent(SshTunnel::close);
      throw failure;
    }
  }

  private static SwarmEngine connect(EngineAccess access, URI address, Optional<SshTunnel> tunnel) {
    var tls = access.certificates().<SSLConfig>map(CertificateFolder::new).orElse(null);
    diagnose(access, address, tls);
    var transport = TransportConfig.builder().dockerHost(address).sslConfig(tls).build();
    var client = DockerClientProviderStrategy.getClientForConfig(transport);
    var info = client.infoCmd().exec();
    var host = info.getSwarm() == null ? "" : String.valueOf(info.getSwarm().getNodeAddr());
    return new SwarmEngine(
        access, Engine.inSwarm(client, new EngineApi(address, tls), host), info, tunnel);
  }

  /** Fails early with a clear message if the engine is not usable, and selects the API version. */
  private static void diagnose(EngineAccess access, URI address, @Nullable SSLConfig tls) {
    var attributes = new HashMap<String, String>();
    attributes.put("DOCKER_HOST", address.toString());
    access
        .certificates()
        .ifPresent(folder -> {
          attributes.put("DOCKER_TLS_VERIFY", "1");
          attributes.put("DOCKER_CERT_PATH", folder.toString());
        });
    var settings = new EngineSettings(Map.copyOf(attributes), Map.of(), () -> tls);
    var diagnosis = new EngineDiagnosis(settings, List.of(), Optional.empty());
    diagnosis
        .wrong(new Setting("the engine of " + access.words(), address.toString()))
        .ifPresent(wrong -> {
          throw new SetupFailure(wrong);
        });
    ApiVersion.settle(diagnosis.newestApi());
  }

  @Override
  public void close() {
    try {
      engine.client().close();
    } catch (IOException failure) {
      System.getLogger(SwarmEngine.class.getName())
          .log(System.Logger.Level.DEBUG, "cannot close the engine's client", failure);
    }
    tunnel.ifPresent(SshTunnel::close);
  }
}
