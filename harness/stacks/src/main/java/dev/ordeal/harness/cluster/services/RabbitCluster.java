package dev.ordeal.harness.cluster.services;

import static dev.ordeal.harness.cluster.services.ReplicatedServers.ready;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.servers.Wire;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A RabbitMQ cluster. A small Erlang module replaces the port mapper, so that the nodes connect
 * through the links. It also reports a node's state on a port of its own, because each call of
 * {@code rabbitmqctl} would start a VM.
 */
final class RabbitCluster {
  private static final String STATUS = "status";
  private static final String READY = "ready";

  /**
   * The nodes join one after the other, because those that start together may form separate
   * clusters. The arguments are the port mapper, beside which Erlang is, and the server's command.
   * A node begins with the plugins of its image, unless the test lists others.
   */
  private static final String START =
      """
      case $1 in */*) PATH=$PATH:${1%/*} ;; *) PATH=/usr/lib/rabbitmq/bin:$PATH ;; esac
      if [ ! -e joined ]; then
        [ -e enabled_plugins ] || [ ! -e "$ORDEAL_PLUGINS" ] ||
          cat "$ORDEAL_PLUGINS" >enabled_plugins || exit
        ERL_AFLAGS= erl -noshell -eval \
      '{ok, M} = compile:file(ordeal_node), M:prepare(), halt().' || exit
        : >joined
      fi
      shift
      exec "$@"
      """;

  private static final String MODULE =
      """
      -module(ordeal_node).
      -export([prepare/0, serve/0]).
      -export([start_link/0, register_node/2, register_node/3, listen_port_please/2,
               address_please/3, port_please/2, port_please/3, names/1]).

      number() -> list_to_integer(os:getenv("ORDEAL_NUMBER")).

      address(Variable, Number) ->
        Text = lists:nth(Number, string:lexemes(os:getenv(Variable), ",")),
        [Host, Port] = string:split(Text, ":", trailing),
        {ok, Ip} = inet:getaddr(Host, inet),
        {Ip, list_to_integer(Port)}.

      prepare() ->
        Line = "cluster_formation.classic_config.nodes.~b = rabbit~b@localhost~n",
        Peers = [io_lib:format(Line, [N, N]) || N <- lists:seq(1, number())],
        ok = file:write_file("conf.d/peers.conf", Peers),
        number() > 1 andalso await(address("ORDEAL_STATUS", number() - 1)).

      await({Ip, Port} = Address) ->
        case gen_tcp:connect(Ip, Port, [{active, false}], 1000) of
          {ok, Socket} -> Result = gen_tcp:recv(Socket, 0, 5000), gen_tcp:close(Socket);
          Result -> Result
        end,
        element(1, Result) == ok orelse begin timer:sleep(200), await(Address) end.

      serve() ->
        {Ip, Port} = address("ORDEAL_STATUS", number()),
        spawn(fun() ->
          {ok, Listener} = gen_tcp:listen(Port, [{ip, Ip}, {reuseaddr, true}]),
          accept(Listener)
        end).

      accept(Listener) ->
        {ok, Socket} = gen_tcp:accept(Listener),
        Lines = try status() catch _:_ -> ["it is paused, or has not started"] end,
        gen_tcp:send(Socket, [[Line, "\\n"] || Line <- Lines]),
        gen_tcp:close(Socket),
        accept(Listener).

      status() ->
        true = rabbit:is_running(),
        Queues = [{amqqueue:get_type(Q), amqqueue:get_pid(Q)} || Q <- rabbit_amqqueue:list()],
        Names = [Name || {rabbit_quorum_queue, {Name, _}} <- Queues],
        States = [{Name, element(2, Row)} || Name <- Names, Row <- ets:lookup(ra_state, Name)],
        Led = [atom_to_list(Name) || {Name, leader} <- States],
        Own = [pid_to_list(Pid) || Names == [], {_, Pid} <- Queues, node(Pid) == node()],
        Leaderless = [Name || {Name, State} <- States, State /= leader, State /= follower],
        case {filelib:is_file("formed") orelse is_formed(), Leaderless} of
          {false, _} -> ["its cluster lacks some of the nodes"];
          {_, []} -> ["ready" | Led ++ [atom_to_list(node()) || Own /= []]];
          _ -> ["some of its queues have no leader" | Led]
        end.

      % A node that finds no peers starts alone. The file saves a query that a partition can block.
      is_formed() ->
        Members = try rabbit_nodes:list_members() catch error:undef -> rabbit_nodes:all() end,
        length(Members) == length(string:lexemes(os:getenv("ORDEAL_PEERS"), ","))
          andalso ok == file:write_file("formed", "").

      start_link() -> ignore.
      register_node(Name, Port) -> register_node(Name, Port, inet).
      register_node(_, _, _) -> {ok, 4 + erlang:system_time(millisecond) rem 16#7fffffff}.
      listen_port_please(_, _) -> {ok, 0}.
      port_please(Name, Host) -> port_please(Name, Host, infinity).
      port_please(Name, Host, _) ->
        case address_please(Name, Host, inet) of
          {ok, _, Port, Version} -> {port, Port, Version};
          _ -> noport
        end.
      names(_) -> {ok, []}.
      address_please(Name, _, _) ->
        case re:run(io_lib:format("~s", [Name]), "^rabbit([0-9]+)$", [{capture, [1], list}]) of
          {match, [Number]} ->
            {Ip, Port} = address("ORDEAL_PEERS", list_to_integer(Number)),
            {ok, Ip, Port, 6};
          nomatch -> {error, nxdomain}
        end.
      """;

  /**
   * Only Mnesia needs a minority to pause. Khepri, the default since 4.2, replicates with Raft, and
   * ignores that setting.
   */
  private static final String SETTINGS =
      """
      distribution.listener.interface = ${host}
      loopback_users = none
      cluster_partition_handling = pause_minority
      """;

  private RabbitCluster() {}

  static Service of(Service single, boolean isQuick) {
    // The server looks up its own port with the standard module, which erl_epmd_port satisfies.
    String flags = " -pa . -epmd_module ordeal_node -erl_epmd_port ${distribution.port}";
    String ofServer = " -s ordeal_node serve";
    var programs =
        single.spec().withCommand(place -> programs(single.spec().command().apply(place)));
    return ReplicatedServers.wrapped(
            ReplicatedServers.withQuorum(single.with(programs)), LocalServers.WRITE_COOKIE + START)
        .port(STATUS, 15_690)
        .startTimeout(single.spec().nodes().startTimeout().multipliedBy(2))
        .file("ordeal_node.erl", MODULE)
        .file("conf.d/cluster.conf", SETTINGS + (isQuick ? "net_ticktime = 4\n" : ""))
        .environment("ERL_AFLAGS", LocalServers.ERLANG_FLAGS + flags)
        .environment("RABBITMQ_SERVER_START_ARGS", LocalServers.WITHOUT_EPMD_MONITOR + ofServer)
        .environment("RABBITMQ_NODENAME", "rabbit${number}@localhost")
        .environment("ORDEAL_NUMBER", "${number}")
        .environment("ORDEAL_PEERS", "${distribution.addresses}")
        .environment("ORDEAL_STATUS", "${status.addresses}")
        .readyWhen(RabbitCluster::isReady)
        .leaderOf(node -> Set.copyOf(status(node).stream().skip(1).toList()));
  }

  /** Returns the port mapper and the server, with the user's arguments from a single node. */
  private static List<String> programs(List<String> command) {
    int server = command.indexOf(LocalServers.RABBITMQ_SERVER);
    return Stream.concat(Stream.of("epmd"), command.stream().skip(server)).toList();
  }

  private static boolean isReady(Node node) {
    String state = status(node).stream().findFirst().orElse("it reports no state");
    return ready(state.equals(READY), state);
  }

  /**
   * Returns the state of a node, followed by the quorum queues that it leads. If the cluster has
   * none, a node that has classic queues leads a shard that no other node can take over.
   */
  private static List<String> status(Node node) {
    return Wire.call(
        node.direct(node.name(), STATUS),
        Wire.QUERY_TIMEOUT,
        (in, _) -> new String(in.readAllBytes(), UTF_8).lines().toList());
  }
}
