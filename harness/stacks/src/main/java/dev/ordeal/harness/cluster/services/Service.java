package dev.ordeal.harness.cluster.services;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Leadership;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.ReadyCheck;
import dev.ordeal.harness.cluster.containers.JavaImage;
import dev.ordeal.harness.cluster.containers.internal.ObjectSource;
import dev.ordeal.harness.cluster.internal.capabilities.Versions;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.internal.ProcessRunner;
import dev.ordeal.harness.cluster.running.NodeAction;
import dev.ordeal.harness.cluster.running.internal.RunningRunner;
import dev.ordeal.harness.internal.containers.nodes.ContainerRunner;
import dev.ordeal.harness.internal.containers.nodes.ImageSource;
import dev.ordeal.harness.internal.containers.nodes.SuppliedSource;
import dev.ordeal.harness.internal.links.LinkLayout;
import dev.ordeal.harness.internal.nodes.HttpQuestion;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import dev.ordeal.harness.internal.ports.LoopbackPorts;
import dev.ordeal.harness.internal.ports.PortNames;
import dev.ordeal.harness.internal.services.Declaration;
import dev.ordeal.harness.internal.services.ServiceSpec;
import dev.ordeal.harness.internal.services.StubSource;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;

/**
 * A named part of a {@link Stack}, such as an application or its database. A service is an
 * immutable description, and each method returns a changed copy.
 *
 * <p>A service with one replica has one node of the same name. Several replicas are named {@code
 * app-1}, {@code app-2} and so on. Arguments, environment variables and files may contain the
 * placeholders of {@link NodePlace#fill}, such as {@code ${port}} and {@code ${db.address}}.
 *
 * <p>An option that a service would ignore is rejected: by the option itself, by {@link Stack#of}
 * if that depends on other options, or when the stack starts if its container is running already.
 *
 * <p>A name begins with a letter, and has at most 50 letters, digits, {@code _} and {@code -}.
 * These names are reserved: {@code all}, {@code clients}, {@code it}, {@code leader}, {@code
 * links}, {@code machine}, {@code majority}, {@code minority}, {@code one} and {@code rest}.
 */
public final class Service {
  private static final int LAST_PORT = 65_535;

  private final ServiceSpec spec;
  private final List<Service> dependencies;

  /** Present for a built-in server. */
  private final Optional<ConnectionString> connection;

  Service(ServiceSpec spec, List<Service> dependencies) {
    this(spec, dependencies, Optional.empty());
  }

  private Service(
      ServiceSpec spec, List<Service> dependencies, Optional<ConnectionString> connection) {
    this.spec = spec;
    this.dependencies = dependencies;
    this.connection = connection;
  }

  private static Service of(String name, ServiceSpec spec) {
    return new Service(spec.named(ServiceNames.checked(name)), List.of());
  }

  /**
   * Returns a service that runs a main class in a JVM with a 256 MiB heap. The class path is that
   * of {@link JavaCommand#of(Class)}. The program must listen on {@code ${host}} and {@code
   * ${port}}.
   */
  public static Service java(String name, Class<?> mainClass) {
    // The training run of an archive lacks the dependencies, without which few applications start.
    return sharingClasses(
        name, JavaCommand.of(mainClass).flags("-Xmx256m", "-Xss1m").archived(false));
  }

  /**
   * Returns a service that runs an executable jar, such as that of a Spring Boot application, in a
   * JVM with a 256 MiB heap. The program must listen on {@code ${host}} and {@code ${port}}. A jar
   * of Spring Boot 3.3 or later runs extracted, which starts faster; pass {@link JavaCommand#jar}
   * instead to run it as it is.
   */
  public static Service java(String name, Path jar) {
    return sharingClasses(name, JavaCommand.jar(jar).flags("-Xmx256m", "-Xss1m"));
  }

  /** Returns a service that runs a Java program with the given class path and JVM flags. */
  public static Service java(String name, JavaCommand command) {
    return process(name, command);
  }

  /**
   * Returns a service that runs a command line with placeholders as a child process. A relative
   * path of the program, such as {@code target/app}, begins in the test's working directory, if
   * that file exists. The process runs in its data folder, so a path among its arguments begins
   * there.
   */
  public static Service process(String name, String program, String... arguments) {
    return process(name, place -> List.of(place.fill(program))).arguments(arguments);
  }

  /** Returns a service that runs a child process, whose command is computed at each start. */
  public static Service process(
      String name, Function<? super NodePlace, ? extends List<String>> command) {
    return of(name, ProcessRunner.service(1, command));
  }

  /**
   * Returns a service that runs this machine's PostgreSQL, with empty data. The user {@code
   * postgres} needs no password, and owns the database {@code postgres}. It may create databases,
   * roles and trusted extensions, but is no superuser without {@link #withAdminAccess}. {@link
   * #arguments} go to the server. If the test runs as root, the server runs as the system user
   * {@code postgres}, which requires {@code setpriv}.
   */
  public static Service postgres(String name) {
    return LocalServers.postgres(name);
  }

  /**
   * Returns a service that runs this machine's MySQL or MariaDB, whichever {@code mysqld} is. The
   * user {@code root} has an empty password, and the database {@code test} is empty. That user may
   * create and change any database but those of the system; more needs {@link #withAdminAccess}.
   * {@link #arguments} go to the server. Those that are fixed in its data, such as {@code
   * --lower-case-table-names}, also apply when that is created. Windows needs a container instead.
   */
  public static Service mysql(String name) {
    return LocalServers.mysql(name);
  }

  /**
   * Returns a service that runs this machine's MongoDB 5 or later, without authentication. Each
   * node is the only member of a replica set {@code rs0}, so it supports transactions, and the
   * default write concern is durable. {@link #arguments} go to the server. Windows needs a
   * container instead.
   *
   * <p>The address that drivers discover leads through the links. A client in a container cannot
   * reach it, and needs {@code directConnection=true}.
   */
  public static Service mongodb(String name) {
    return LocalServers.mongodb(name);
  }

  /**
   * Returns a service that runs this machine's RabbitMQ, with user and password {@code guest}.
   * Confirmed persistent messages in durable queues survive a kill. Configure it with the
   * {@linkplain #file files} {@code rabbitmq.conf} and {@code enabled_plugins}. Replicas form a
   * cluster only if it is {@link #replicated}. Windows needs a container instead.
   */
  public static Service rabbitmq(String name) {
    return LocalServers.rabbitmq(name);
  }

  /**
   * Returns a service that runs this machine's Redis 7 or later, or Valkey, which syncs each write
   * before it acknowledges it. {@link #arguments} go to the server, and can override that.
   */
  public static Service redis(String name) {
    return LocalServers.redis(name);
  }

  /**
   * Returns a service that runs a Kafka broker from the test dependency {@code
   * org.apache.kafka:kafka_2.13}. Its replicas form one cluster. {@link #arguments} go to the
   * broker, as in {@code "--override", "num.partitions=3"}. Overrides of {@code log.dirs} and
   * {@code metadata.log.dir} must stay within one subfolder of the node's data folder.
   *
   * @throws dev.ordeal.harness.cluster.SetupFailure if the broker is not on the class path
   */
  public static Service kafka(String name) {
    return LocalServers.kafka(name);
  }

  /** Returns a service that runs an image. Its default port is the one that the image exposes. */
  public static Service container(String name, String image) {
    return of(name, ContainerRunner.service(1, image, ImageSource.named(image)));
  }

  /** Returns a service that runs a Java program in a container. Declare its {@link #port(int)}. */
  public static Service container(String name, JavaImage image) {
    var source = new ImageSource(engine -> image.build(), container -> {});
    return of(name, ContainerRunner.service(1, "Java classes", source));
  }

  /**
   * Returns a service that is a Testcontainers object, such as a {@code PostgreSQLContainer}. If
   * the container is running when a trial begins, the trial uses it and leaves it running.
   * Otherwise each trial starts and removes it. The default port is the first that the object
   * exposes.
   *
   * <p>A running Kafka container is restarted once, before its first trial, so that Ordeal can take
   * over the port that it advertises. The mapped ports outlive a restart, unless the engine runs on
   * another machine. A Kafka container there cannot be killed, and only containers reach it through
   * links.
   *
   * <p>A restart also runs the object's wait strategy. A log line that the strategy awaits must
   * appear once more; Ordeal waits for it for half of the start timeout.
   */
  public static Service container(String name, GenericContainer<?> container) {
    var what = container.getClass().getSimpleName();
    return of(name, ContainerRunner.service(1, what, new ObjectSource(container)));
  }

  /** Returns a service each of whose nodes is a new Testcontainers object from the supplier. */
  public static Service container(String name, Supplier<? extends GenericContainer<?>> containers) {
    return of(name, ContainerRunner.service(1, "Testcontainers", new SuppliedSource(containers)));
  }

  /**
   * Returns a service that the test runs itself. It outlives each stack, and rules out copies of
   * the stack, which {@link #stub} does not.
   *
   * @param address is called when a trial begins. Its result is an {@link InetSocketAddress}, or
   *     prints as {@code host:port} or as a URL with a port.
   */
  public static Service running(String name, Supplier<?> address) {
    return of(name, RunningRunner.service(1, List.of(() -> text(address.get()))));
  }

  /**
   * Returns a service that is a server in the test's JVM, of which each stack gets a new one. It is
   * closed with its stack if it is {@link AutoCloseable}. Observers, clients and setup hooks obtain
   * that of their own stack from {@link Node#stub}. Its options are those of a {@linkplain #running
   * running service}.
   *
   * <pre>{@code
   * Service.stub("pay", PaymentStub::new, PaymentStub::address).http()
   * exactlyOnce("charges", node -> node.stub("pay", PaymentStub.class).charges())
   * }</pre>
   *
   * @param factory returns a new server that listens on a free port. Copies call it concurrently.
   * @param address returns a server's address, in a form that {@link #running} accepts
   */
  public static <T> Service stub(
      String name, Callable<? extends T> factory, Function<? super T, ?> address) {
    var source = new StubSource<T>(name, factory, stub -> text(address.apply(stub)));
    return of(name, RunningRunner.service(1, List.of(source)));
  }

  private static Service sharingClasses(String name, JavaCommand command) {
    return of(name, ProcessRunner.sharingClasses(ProcessRunner.service(1, command), command));
  }

  private static String text(@Nullable Object address) {
    if (address instanceof InetSocketAddress socket) {
      boolean isAny = socket.getAddress() != null && socket.getAddress().isAnyLocalAddress();
      var host = isAny ? LoopbackPorts.HOST : socket.getHostString();
      return (host.contains(":") ? "[" + host + "]" : host) + ":" + socket.getPort();
    }
    return String.valueOf(address);
  }

  /** Returns the name of this service. */
  public String name() {
    return spec.name();
  }

  /** Returns a copy with the given number of nodes. The default is 1. */
  public Service replicas(int count) {
    if (count < 1) {
      throw new IllegalArgumentException("replicas must be at least 1, but was " + count);
    }
    return declare(Declaration.REPLICAS, spec.nodes().withCount(count));
  }

  /**
   * Returns a copy of this built-in server in its usual production topology. The copy forms its
   * cluster, knows its leader, and {@linkplain #failsOver() fails over} within a few seconds.
   *
   * <ul>
   *   <li>{@link #mongodb}: a replica set of three members.
   *   <li>{@link #redis}: a primary and two replicas, each beside a sentinel.
   *   <li>{@link #rabbitmq}: three nodes, for quorum queues.
   *   <li>{@link #postgres}: a primary and a streaming standby, which Ordeal promotes.
   *   <li>{@link #kafka}: three brokers.
   * </ul>
   *
   * <p>A {@linkplain #container(String, String) container} of the image {@code mongo}, {@code
   * redis}, {@code valkey/valkey}, {@code rabbitmq}, {@code postgres} or {@code apache/kafka}
   * becomes the same topology. Its entrypoint does not run, so variables such as {@code
   * POSTGRES_DB} have no effect.
   *
   * <p>Pass its {@link #connectionString()} to the application. {@link #replicas} changes the
   * number of nodes.
   *
   * @throws IllegalArgumentException for any other service, or an option that its server lacks
   */
  public Service replicated(Replication... options) {
    for (Declaration earlier : spec.declarations()) {
      if (Declaration.LEADER_QUERIES.contains(earlier) || earlier == Declaration.READY_WHEN) {
        throw new IllegalArgumentException(
            "replicated() would replace the %s of %s with its own: call %s after it"
                .formatted(earlier, name(), earlier));
      }
    }
    Service single = this;
    if (connection.isEmpty() && spec.runner() instanceof ContainerRunner runner) {
      single =
          runner.server().map(server -> ContainerServers.of(this, runner, server)).orElse(this);
    }
    single.builtIn("replicated()");
    Service cluster =
        ReplicatedServers.of(
            single, single.spec.server().orElseThrow(), Set.copyOf(List.of(options)));
    return cluster.declare(
        Declaration.REPLICATED, cluster.spec.withDeclarations(spec.declarations()));
  }

  /**
   * Returns a copy of this built-in server whose clients have all rights: PostgreSQL's {@code
   * postgres} is a superuser, MySQL's {@code root} has every privilege, and Redis accepts {@code
   * DEBUG}, {@code MODULE} and any {@code CONFIG SET}. The clients still need no password, so
   * <b>any user of the server's machine can then run programs as the server's user</b>.
   *
   * @throws IllegalArgumentException for any other service
   */
  public Service withAdminAccess() {
    builtIn("withAdminAccess()");
    Service admin = LocalServers.withAdminAccess(this, spec.server().orElseThrow());
    return admin.declare(Declaration.ADMIN_ACCESS, admin.spec);
  }

  /**
   * Returns what the usual Java driver of this built-in server needs to connect, such as a JDBC
   * URL. The text has a placeholder for each node, so pass it to the {@link #arguments} or the
   * {@link #environment} of another service, or to {@code Sql.at}. A JDBC or MongoDB URL has a
   * query, to which you can append {@code &name=value}.
   *
   * @throws IllegalArgumentException if this service is no built-in server
   */
  public String connectionString() {
    ConnectionString form = builtIn("connectionString()");
    return form.of(spec.nodeNames(), node -> form.placeholder(node, "address"));
  }

  /**
   * Returns the {@link #connectionString()} for code in the test's JVM. If the given node belongs
   * to this service, as that of a workload's client does, the connections meet the faults of the
   * clients' links. For any other node, as that of an observer, they bypass all faults.
   *
   * @throws IllegalArgumentException if this service is no built-in server
   */
  public String connectionString(Node node) {
    ConnectionString form = builtIn("connectionString(node)");
    List<String> nodes = spec.nodeNames();
    // A driver picks among several addresses at random, which would look like a bypass of the
    // links.
    return nodes.size() > 1 || nodes.contains(node.name())
        ? form.of(nodes, one -> node.fill(form.placeholder(one, "advertised.address")))
        : form.of(nodes, one -> node.direct(one, form.port()).toString());
  }

  ConnectionString builtIn(String feature) {
    return connection.orElseThrow(() ->
        new IllegalArgumentException(
            ("%s needs a built-in server, such as Service.postgres(\"db\") or"
                    + " Service.container(\"db\", \"postgres:18\").replicated(), but %s"
                    + " is none: build its cluster from replicas(...),"
                    + " leaderWhen(...) and failsOver(), and pass ${%s.addresses} to its clients")
                .formatted(feature, name(), name())));
  }

  /**
   * Returns a copy with code that forms its cluster, and may go on to manage it. The code runs once
   * for each start of the stack, on a thread of its own, as soon as all nodes of this service
   * accept connections. It gets those nodes, and reaches them past all faults.
   *
   * <p>Ordeal does not wait for the code, so let {@link #readyWhen} check its result. It is
   * interrupted when the stack closes. If it throws before that, the run ends with an error. Code
   * that keeps running must call {@link Node#direct} for each connection, so that Ordeal can tell
   * those from traffic that bypasses the links.
   */
  public Service controller(Trial.SetupHook code) {
    return declare(Declaration.CONTROLLER, spec.withController(code::run));
  }

  /**
   * Returns a copy that starts when the given services are ready, and whose links to them are the
   * targets of {@code Plan.everything} and {@code Plan.dependenciesOf}.
   *
   * <p>Dependencies order only the first start. A restart does not wait for them.
   *
   * @throws IllegalArgumentException for a running service, which needs a {@link FaultLink}
   */
  public Service dependsOn(Service... services) {
    if (!spec.isStarted()) {
      throw new IllegalArgumentException(
          ("Ordeal does not start %s, and so cannot give it the addresses of its dependencies:"
                  + " connect it through FaultLink.between(\"%s\", ...), and pass that link to"
                  + " dependsOn")
              .formatted(name(), name()));
    }
    return after(List.of(services));
  }

  /** Returns a copy of this running service that reaches a dependency through the given link. */
  public Service dependsOn(FaultLink link) {
    if (!link.from().equals(name())) {
      throw new IllegalArgumentException(
          "the link must begin at " + name() + ", but begins at " + link.from());
    }
    return with(spec.with(running("a FaultLink").with(link::join))).after(List.of(link.to()));
  }

  private Service after(List<Service> services) {
    return new Service(
        spec.dependingOn(services.stream().map(Service::name).toList())
            .declaring(Declaration.DEPENDS_ON),
        Stream.concat(dependencies.stream(), services.stream()).toList(),
        connection);
  }

  /**
   * Returns a copy with the given main port. A container listens on it, and other containers can
   * connect to {@code name:port}. A process still listens on {@code ${port}}, which Ordeal assigns.
   * If the service has several replicas, the connections to {@code name:port} go to each in turn,
   * even to one that is down.
   *
   * <p>Other TCP ports of a container need not be declared, unless processes use them. Once the
   * cluster is ready, a new port is reachable from containers after about a second, for up to 16
   * ports of a service. With Docker Desktop or a remote engine, Ordeal finds ports only in an image
   * that has {@code cat}.
   */
  public Service port(int port) {
    return declare(Declaration.PORT, spec.withPort(LinkLayout.FIRST, checked(port))).noJob();
  }

  /**
   * Returns a copy with an additional port, for placeholders such as {@code ${db.admin.port}}. In a
   * stack with containers, a service may have up to 16 additional ports.
   */
  public Service port(String name, int port) {
    return declare(Declaration.NAMED_PORT, spec.withPort(PortNames.of(name).get(0), checked(port)));
  }

  private static int checked(int port) {
    if (port < 1 || port > LAST_PORT) {
      throw new IllegalArgumentException("port must be from 1 to 65535, but was " + port);
    }
    return port;
  }

  /**
   * Returns a copy that listens on no port, such as a worker that only consumes messages.
   *
   * <p>It is ready when it runs or has {@linkplain #readyWhenLogged logged a line}, and probes look
   * at its process.
   */
  public Service withoutPort() {
    return declare(Declaration.WITHOUT_PORT, spec.withoutPorts()).noJob();
  }

  /**
   * Returns a copy that runs once, as a database migration does. Its dependents start when it has
   * exited with code 0. It has no port, and no fault targets it.
   *
   * <p>Its dependents inherit its dependencies.
   */
  public Service runsOnce() {
    return declare(Declaration.RUNS_ONCE, spec.asJob());
  }

  /**
   * Returns a copy whose nodes are started again as soon as they exit by themselves, as under a
   * container's restart policy. By default, such a node stays down until the final heal.
   *
   * <p>The verdict lists the exits either way.
   */
  public Service restartsOnExit() {
    return declare(Declaration.RESTARTS_ON_EXIT, spec.nodes().with(NodeSettings.Option.RESTARTS))
        .noJob();
  }

  /** Returns a copy with more arguments at the end of its command. */
  public Service arguments(String... arguments) {
    var more = List.of(arguments);
    return declare(
        Declaration.ARGUMENTS,
        spec.withCommand(
            spec.command() instanceof JavaCommand java
                ? java.arguments(appended(java.arguments(), more))
                : appended(spec.command(), more)));
  }

  private static Function<NodePlace, List<String>> appended(
      Function<? super NodePlace, ? extends List<String>> words, List<String> more) {
    return place ->
        Stream.concat(words.apply(place).stream(), more.stream().map(place::fill)).toList();
  }

  /** Returns a copy with one more environment variable. */
  public Service environment(String name, String value) {
    return declare(Declaration.ENVIRONMENT, spec.withVariable(name, value));
  }

  /**
   * Returns a copy with a file: in a process's data folder, or at a path in a container. The data
   * archives of a run omit it.
   *
   * <p>A restart keeps the node's changes to the file. A {@link #version} can replace it, so use
   * {@link #initialFile} for data.
   */
  public Service file(String name, String text) {
    return declare(Declaration.FILE, spec.withFile(name, text));
  }

  /**
   * Returns a copy whose nodes begin with a file in their data folder. It is written at the first
   * start and after the node's data is erased, but not at a restart or deployment. The text may
   * contain placeholders. The data archives of a run omit the file.
   *
   * <p>A container also accepts an absolute path. A deployment resets a file outside its
   * {@linkplain #data data folder}.
   */
  public Service initialFile(String name, String text) {
    return declare(Declaration.INITIAL_FILE, spec.withInitialFile(name, text));
  }

  /**
   * Returns a copy with another version of its program, for {@code Fault.deploy}. The version takes
   * its program or image, arguments, environment and files from the given service, and all else
   * from this one. A node keeps its data folder. The first version is named {@code initial}.
   *
   * <p>A container is replaced by a new one, and loses what it wrote outside its data folder, the
   * volumes of its image and its mounts. Deploying {@code initial} rolls back.
   *
   * @throws IllegalArgumentException unless both services are processes or both are containers
   */
  public Service version(String version, Service program) {
    if (!version.matches("[A-Za-z0-9][\\w.-]*") || version.equals(Versions.INITIAL)) {
      throw new IllegalArgumentException(
          "version must be a name such as v2, other than 'initial', but was '" + version + "'");
    }
    Service versioned = declare(Declaration.VERSION, spec.withVersion(version, program.spec));
    if (spec.kind() != program.spec.kind()) {
      throw new IllegalArgumentException(
          "%s runs as %s, so its version %s must too"
              .formatted(name(), spec.kind().word(), version));
    }
    return versioned;
  }

  /** Returns a copy whose containers keep durable data in this folder. The default is /data. */
  public Service data(String folder) {
    if (!(spec.runner() instanceof ContainerRunner containers)) {
      throw new IllegalArgumentException(
          name() + " is not a container: the data folder of a process is ${data}");
    }
    return declare(Declaration.DATA, spec.with(containers.withData(folder)));
  }

  /**
   * Returns a copy that is ready when an HTTP GET of the path returns a status from 200 to 399. By
   * default, a node is ready when its port accepts connections. This implies {@link #http}.
   */
  public Service readyAt(String path) {
    var ready = readiness(Declaration.READY_AT, new HttpQuestion(path), Declaration.READY_WHEN);
    return ready.with(ready.spec.http());
  }

  /**
   * Returns a copy whose nodes are ready when the predicate is true. It is polled at each start, in
   * addition to {@link #readyAt}.
   */
  public Service readyWhen(Predicate<? super Node> ready) {
    return readiness(Declaration.READY_WHEN, ready, Declaration.READY_AT);
  }

  /** Replaces the readiness check, unless that has the user's condition of the other option. */
  private Service readiness(Declaration option, Predicate<? super Node> ready, Declaration other) {
    Predicate<? super Node> earlier = spec.nodes().readyWhen();
    Predicate<Node> both = node -> earlier.test(node) && ready.test(node);
    var nodes = spec.nodes().withReadyWhen(spec.declarations().contains(other) ? both : ready);
    return declare(option, nodes).noJob();
  }

  /** Returns a copy as {@link #readyWhen(Predicate)} does, for a check that may throw anything. */
  public Service readyWhen(ReadyCheck ready) {
    return readyWhen((Predicate<Node>) ready);
  }

  /**
   * Returns a copy whose nodes are ready when they have logged a match of the regular expression.
   */
  public Service readyWhenLogged(String regex) {
    return declare(Declaration.READY_WHEN_LOGGED, spec.nodes().withReadyLine(regex)).noJob();
  }

  /**
   * Returns a copy with the given time limit for a node to become ready. The default is 30 s for
   * processes, 60 s for containers and 10 s for running services. It is 90 s for {@link #mysql},
   * {@link #mongodb}, {@link #rabbitmq} and {@link #kafka}, and 180 s for a replicated RabbitMQ. A
   * Testcontainers object with a longer {@code withStartupTimeout} gets that time instead.
   */
  public Service startTimeout(Duration timeout) {
    return declare(Declaration.START_TIMEOUT, spec.nodes().withStartTimeout(timeout));
  }

  /** Returns a copy with the given probe, whose response shows that a node or link works. */
  public Service probe(Question question) {
    return declare(Declaration.PROBE, spec.nodes().withProbe(question));
  }

  /**
   * Returns a copy whose main port serves HTTP/1.1, HTTP/2 or gRPC without TLS, so that named plans
   * inject error statuses. The link detects the protocol. The default probe becomes {@link
   * Question#http2}.
   */
  public Service http() {
    NodeSettings nodes = spec.nodes();
    boolean hasDefaultProbe = nodes.probe().equals(Question.ours());
    return declare(
        Declaration.HTTP,
        spec.http().with(hasDefaultProbe ? nodes.withProbe(Question.http2()) : nodes));
  }

  /**
   * Returns a copy whose main port serves HTTP/1.1, HTTP/2 or gRPC over TLS. The links from other
   * services decrypt the traffic, with a certificate that each trial generates. Those services must
   * trust it: see {@link #withTrustStore}. The links do not verify the server's own certificate.
   *
   * <p>Client and server still negotiate HTTP/1.1 or HTTP/2 with each other. Client certificates
   * are not supported. The test's clients and the service's own replicas see the server's own
   * certificate. No trust store of the machine changes.
   *
   * <p>If one side of a link never accepts its TLS, the run is aborted with the cause. Under {@code
   * Plan.everything} or {@code Plan.dependenciesOf}, a link with undeclared TLS makes the run
   * inconclusive.
   */
  public Service https() {
    return declare(Declaration.HTTPS, spec.https(Optional.empty()));
  }

  /**
   * Returns a copy as {@link #https()} does, all of whose links present the given certificate.
   *
   * <p>It must be valid for the host of the placeholder: {@code 127.0.0.1} for a process, or {@code
   * pay.localhost} with {@link #withHostName}, and usually the name of the service for a container.
   * There, {@code ${pay.address}} is {@code pay:443}, or has the declared port. The host is {@code
   * links} if the placeholder leads to one of several replicas, or if the service's name is not a
   * valid host name, such as {@code my_db}.
   */
  public Service https(TlsCertificate certificate) {
    return declare(Declaration.HTTPS, spec.https(Optional.of(certificate.identity())));
  }

  /**
   * Returns a copy whose JVMs trust the certificates of the {@linkplain #https() HTTPS links} in
   * place of the JDK's own. Other programs need {@code ${trust.pem}} or {@code ${trust.pkcs12}}.
   */
  public Service withTrustStore() {
    return declare(Declaration.TRUST_STORE, spec.withTrustStore());
  }

  /**
   * Returns a copy that Java processes reach by a host name, such as {@code db.localhost}, so that
   * {@code Fault.failover} can give it another address. Their JDK then resolves no other names but
   * those of this machine. It has an effect only on Linux. Containers always use host names.
   */
  public Service withHostName() {
    return declare(Declaration.HOST_NAME, spec.nodes().with(NodeSettings.Option.HOST_NAME));
  }

  /** Returns a copy whose nodes no fault targets. The links to them can still have faults. */
  public Service exemptFromFaults() {
    return declare(Declaration.EXEMPT, spec.exempt());
  }

  /**
   * Returns a copy that may lose the writes of the last {@code window} when it restarts, such as a
   * server that syncs once a second. Before the default plan ends a node of this service, it pauses
   * the load, lets the system finish its work, and waits for {@code window} plus 1 s.
   *
   * <p>The service still loses its connections and its memory, but no pending work.
   *
   * @throws IllegalArgumentException if {@code window} is not positive
   */
  public Service mayLoseWrites(Duration window) {
    if (window.isNegative() || window.isZero()) {
      throw new IllegalArgumentException("window must be positive, but was " + window);
    }
    return declare(Declaration.MAY_LOSE_WRITES, spec.losingWrites(window));
  }

  /**
   * Returns a copy that fails over in production, so that {@code Plan.everything()} tests how its
   * clients cope with that. A single node stands for both a primary and its standby.
   *
   * <p>With replicas and a {@linkplain #leaderWhen leader}, the failover is real. If other services
   * depend on such a cluster, it gets only the experiments that they can notice. After each fault,
   * Ordeal waits until all its nodes are {@linkplain #readyWhen ready} again.
   */
  public Service failsOver() {
    return declare(Declaration.FAILS_OVER, spec.failingOver());
  }

  /**
   * Returns a copy that must survive damage to the files of a minority of its nodes. {@code
   * Plan.everything()} then corrupts, truncates, deletes and reverts each kind of file in the data
   * folder of one node. That node may refuse to start, but the others must keep serving, and no
   * node may lose acknowledged data or return wrong data. This needs at least three replicas.
   */
  public Service toleratesFileDamage() {
    return declare(
        Declaration.TOLERATES_DAMAGE, spec.nodes().with(NodeSettings.Option.TOLERATES_DAMAGE));
  }

  /**
   * Returns a copy whose leader, for faults that target it, is found by the function.
   *
   * <p>Only one service of a stack may have a leader, except for those that {@linkplain
   * #failsOver() fail over}.
   */
  public Service leader(Function<? super List<Node>, Optional<Node>> leader) {
    return declare(Declaration.LEADER, spec.nodes().withLeader(leader));
  }

  /**
   * Returns a copy that finds the current leader by asking each node whether it leads. A node for
   * which the query throws does not lead, so the query need not handle nodes that are down.
   */
  public Service leaderWhen(Leadership.Claim claim) {
    return declare(Declaration.LEADER_WHEN, spec.nodes().withLeaderClaim(claim));
  }

  /**
   * Returns a copy that asks each node which shards it leads, as {@link #leaderWhen} does for one
   * leader. A failover is complete when other nodes lead all shards of the former leader.
   */
  public Service leaderOf(Leadership.Shards query) {
    return declare(Declaration.LEADER_OF, spec.nodes().withShards(query));
  }

  /**
   * Returns a copy whose data folders are on disks that support faults. This requires FUSE. The
   * volumes of a container's image are on its disk too. A {@code PostgreSQLContainer} with its
   * default command starts without the {@code fsync=off} of that command.
   */
  public Service withDisks() {
    return declare(Declaration.DISKS, spec.nodes().with(NodeSettings.Option.DISKS));
  }

  /** Returns a copy whose clocks can be skewed. Without libfaketime, this works only for JVMs. */
  public Service withClocks() {
    return declare(Declaration.CLOCKS, spec.nodes().with(NodeSettings.Option.CLOCKS));
  }

  /** Returns a copy of this running service that faults can kill and start with these actions. */
  public Service kills(NodeAction kill, NodeAction start) {
    return declare(
        Declaration.KILLS, spec.with(running("kills").with(Processes.Deed.KILL, kill, start)));
  }

  /** Returns a copy of this running service that faults can pause and resume with these actions. */
  public Service pauses(NodeAction pause, NodeAction resume) {
    return declare(
        Declaration.PAUSES, spec.with(running("pauses").with(Processes.Deed.PAUSE, pause, resume)));
  }

  /** Returns a copy with the change that an option of the user makes. */
  private Service declare(Declaration option, ServiceSpec changed) {
    option
        .obstacleOfKind(spec)
        .ifPresent(obstacle -> {
          throw new IllegalArgumentException(obstacle);
        });
    return with(changed.declaring(option));
  }

  private Service declare(Declaration option, NodeSettings changed) {
    return declare(option, spec.with(changed));
  }

  private RunningRunner running(String feature) {
    if (spec.runner() instanceof RunningRunner runner) {
      return runner;
    }
    throw new IllegalArgumentException(
        "Ordeal starts %s itself, but %s can be used only for Service.running"
            .formatted(name(), feature));
  }

  private Service noJob() {
    return with(spec.possiblyJob(false));
  }

  Service with(ServiceSpec changed) {
    return new Service(changed, dependencies, connection);
  }

  Service connectedBy(ConnectionString form) {
    return new Service(spec, dependencies, Optional.of(form));
  }

  ServiceSpec spec() {
    return spec;
  }

  List<Service> dependencies() {
    return dependencies;
  }

  /** Returns the name of this service. */
  @Override
  public String toString() {
    return name();
  }
}
