package dev.ordeal.toxiproxy.proxy.internal.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the names of requests, and their pairing with responses. */
class ConversationTest {
  /** Each message begins with its direction. A response is expected as its request after a dash. */
  record Script(String expected, List<String> messages) {
    Script(String expected, String... messages) {
      this(expected, List.of(messages));
    }

    @Override
    public String toString() {
      return expected;
    }
  }

  private static String ints(int... numbers) {
    var bytes = ByteBuffer.allocate(4 * numbers.length);
    bytes.asIntBuffer().put(numbers);
    return StandardCharsets.ISO_8859_1.decode(bytes).toString();
  }

  private static String sized(String body) {
    return ints(body.length()) + body;
  }

  private static String pg(char type, String body) {
    return type + ints(body.length() + 4) + body;
  }

  private static String resp(String command) {
    return Stream.of(command.split(" "))
        .map(word -> "$" + word.length() + "\r\n" + word + "\r\n")
        .collect(Collectors.joining("", "*" + command.split(" ").length + "\r\n", ""));
  }

  private static String amqp(int type, int method) {
    return "\1\0\1" + sized(ints(type << 16 | method)) + "\316";
  }

  private static String mongo(int id, int to, String fields) {
    return ints(
            IntStream.of(26 + fields.length(), id, to, 2013, 0)
                .map(Integer::reverseBytes)
                .toArray())
        + "\0\0\0\0\0\2"
        + fields;
  }

  static Stream<Script> databases() {
    String execute = pg('B', "\0s\0") + pg('E', "\0") + pg('S', "");
    return Stream.of(
        new Script(
            "startup,-startup,UPDATE t,-UPDATE t,UPDATE t",
            ">" + ints(15, 3 << 16) + "user\0u\0",
            "<" + pg('R', ints(0)) + pg('Z', "I"),
            ">" + pg('P', "s\0update t\0") + execute,
            "<" + pg('Z', "I"),
            ">" + execute),
        new Script(
            "startup,-startup,DELETE t,-DELETE t,COMMIT without changes",
            ">" + ints(15, 3 << 16) + "user\0u\0",
            "<" + pg('R', ints(0)) + pg('Z', "I"),
            ">" + pg('Q', "begin; delete from t\0"),
            "<" + pg('C', "BEGIN\0") + pg('C', "DELETE 0\0") + pg('Z', "T"),
            ">" + pg('Q', "commit\0")),
        new Script(
            "AUTH,MULTI,HSET order:N,EXEC after HSET order:N,-AUTH,-MULTI,-HSET order:N",
            ">" + resp("AUTH secret"),
            ">" + resp("multi") + resp("hset order:7 a b") + resp("exec"),
            "<+OK\r\n>1\r\n+push\r\n*2\r\n%1\r\n:1\r\n:2\r\n$-1\r\n+QUEUED\r\n"),
        new Script(
            "SUBSCRIBE,EVALSHA lock:N,-SUBSCRIBE",
            ">" + resp("subscribe a b"),
            ">" + resp("evalsha f00 1 lock:{12} token"),
            "<" + resp("subscribe a") + resp("subscribe b") + resp("message a x")),
        new Script(
            "hello,insert orders,-insert orders",
            ">" + mongo(1, 0, "hello\0"),
            ">" + mongo(2, 0, "insert\0\7\0\0\0orders\0"),
            "<" + mongo(9, 2, "ok\0")));
  }

  static Stream<Script> others() {
    return Stream.of(
        new Script(
            "HEAD /,POST /charges/N,-HEAD /,-POST /charges/N",
            ">HEAD / HTTP/1.1\r\n\r\n",
            ">POST /charges/7?key=secret HTTP/1.1\r\nContent-Length: 2\r\n\r\nab",
            "<HTTP/1.1 200 OK\r\n"
                + "Content-Length: 5\r\n\r\n"
                + "HTTP/1.1 100\r\n\r\n"
                + "HTTP/1.1 204\r\n\r\n"),
        new Script(
            "ApiVersions,Produce,OffsetCommit,-OffsetCommit",
            ">" + sized(ints(18 << 16, 1) + "\0\0"),
            ">" + sized(ints(9, 2) + "\0".repeat(6)) + sized(ints(8 << 16, 3)),
            "<" + sized(ints(2)) + sized(ints(3))),
        new Script(
            "CONNECT,-CONNECT,PUBLISH,PUBLISH,-PUBLISH",
            ">\20\6\0\4MQTT",
            "< \2\0\0",
            ">\60\3\0\1t\62\5\0\1t\0\7",
            "<\60\3\0\1t@\2\0\7"),
        new Script(
            "CONNECT,PUB,-CONNECT,-PUB",
            "<INFO {}\r\n",
            ">CONNECT {}\r\nPING\r\nPUB a box 4\r\nPING\r\n",
            "<PONG\r\nMSG b 1 0\r\n\r\nMSG box 1 0\r\n\r\n"),
        new Script(
            "protocol header,basic.publish,tx.commit,-basic.publish",
            ">" + AmqpDialect.HEADER,
            ">" + amqp(85, 10) + amqp(60, 40) + amqp(90, 20),
            "<" + amqp(60, 60) + amqp(60, 80)),
        new Script(
            "connect,create,-connect,-create",
            ">" + sized(ints(0, 0, 0, 9, 0, 0, 16, 0, 0, 0, 0)),
            ">" + sized(ints(1, 1)),
            "<" + sized(ints(0)) + sized(ints(-1)) + sized(ints(1))),
        new Script("the first request,-the first request,any request", ">\26\3\1", "<abc", ">d"));
  }

  /** Only the first message, which identifies the protocol, is never split. */
  private static List<String> play(List<String> messages, SplittableRandom random) {
    var conversation = new Conversation();
    var names = new ArrayList<String>();
    for (String message : messages) {
      for (int from = 1, to; from < message.length(); from = to) {
        to =
            message.equals(messages.get(0))
                ? message.length()
                : 1 + random.nextInt(from, message.length());
        ByteBuffer read = StandardCharsets.ISO_8859_1.encode(message.substring(from, to));
        boolean isRequest = message.startsWith(">");
        var found = isRequest ? conversation.fromClient(read) : conversation.fromServer(read);
        assertThat(read.remaining()).isEqualTo(to - from);
        assertThat(found).extracting(Boundary::offset).isSorted().allMatch(at -> at < read.limit());
        found.forEach(one -> names.add((isRequest ? "" : "-") + one.call().name()));
      }
    }
    return names;
  }

  @ParameterizedTest
  @MethodSource({"databases", "others"})
  void names_do_not_depend_on_the_reads_and_garbage_does_no_harm(Script script) {
    for (int seed = 0; seed < 200; seed++) {
      var random = new SplittableRandom(seed);
      assertThat(String.join(",", play(script.messages, random)))
          .as("seed %d", seed)
          .isEqualTo(script.expected);
      var garbled = new ArrayList<>(script.messages);
      int which = random.nextInt(garbled.size());
      var text = new StringBuilder(garbled.get(which));
      text.setCharAt(random.nextInt(1, text.length()), (char) random.nextInt(256));
      garbled.set(which, text.toString());
      assertThat(play(garbled, random))
          .as("seed %d", seed)
          .allMatch(name -> name.matches("-?\\w[\\w /:.-]*"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "UPDATE public.\"QRTZ_TRIGGERS\" SET a = 'x; commit' | UPDATE qrtz_triggers | COMMIT",
        "select extract(day from d), (select 1 from b) from stock for update | SELECT stock | READ",
        "select * from (select 1 from orders_2031_01) o | SELECT orders_N | READ",
        "with a as (select 1 from b for update) delete from jobs | DELETE jobs | COMMIT",
        "begin; insert into a values ($x$;commit$x$) | INSERT a | WRITE",
        "begin; update a; insert into b; rollback to s; commit | COMMIT after INSERT b and UPDATE a"
            + " | COMMIT",
        "begin; insert into b; update a; insert into b; commit | COMMIT after INSERT b and UPDATE a"
            + " | COMMIT",
        "begin; delete from e; delete from d; delete from c; delete from b; delete from a; commit |"
            + " COMMIT after DELETE a and DELETE b and DELETE c and 2 more | COMMIT",
        "set autocommit=0; delete from a; set autocommit=1 | COMMIT after DELETE a | COMMIT",
        "select place_order('secret') | SELECT place_order | COMMIT",
        "select * from place_order($1) as result | SELECT place_order | COMMIT",
        "select count(*), app.charge (id) from due | SELECT charge | COMMIT",
        "select id from jobs where claim(id) | SELECT claim | COMMIT",
        "select now(), unlock_account(1) | SELECT unlock_account | COMMIT",
        "select current_order(1) | SELECT current_order | COMMIT",
        "select * from pg_notify('a', 'b') | SELECT pg_notify | COMMIT",
        "with a as (select f(1)) select * from a | SELECT f | COMMIT",
        "with a as (select 1 from b where c in (1 | WITH | COMMIT",
        "begin; select * from f($1); commit | COMMIT after SELECT f | COMMIT",
        "select * into copy from stock | SELECT INTO | COMMIT",
        "explain analyze delete from a | EXPLAIN | COMMIT",
        "set statement max_statement_time=1 for update a set b=1 | UPDATE a | COMMIT",
        "set @a = f(1) | SET | COMMIT",
        "grant all on a to b | GRANT | COMMIT",
        "prepare transaction 'a' | PREPARE TRANSACTION | COMMIT",
        "select count(*), coalesce(sum(a), 0)::numeric(9, 2) from b where c in (1) | SELECT b |"
            + " READ",
        "select a, (b + 1) * (c) from t join (values (1)) as v(d) using (d) | SELECT t | READ",
        "with a(b) as (select 1 from t) select b from a where b = any($1) | SELECT t | READ",
        "select format_type(oid, 1) from pg_catalog.pg_type | SELECT pg_type | UPKEEP",
        "select pg_try_advisory_lock(1) | SELECT pg_try_advisory_lock | READ",
        "savepoint a | SAVEPOINT | READ",
        "select 1 | SELECT | UPKEEP",
        "-- ping | empty query | UPKEEP",
        "set password = 'secret' | SET | HANDSHAKE"
      })
  void sql_is_named_by_its_verb_and_table(String sql, String name, Call.Role role) {
    Call call = new SqlSession().execute(SqlStatement.parse(sql, false));
    assertThat(List.of(call.name(), call.role())).containsExactly(name, role);
  }

  @Test
  void a_write_that_affects_no_row_may_have_others_within() {
    var session = new SqlSession();
    Call call =
        session.execute(
            SqlStatement.parse(
                "begin; with a as (insert into s.log(b) values (1)) update t set c = 1", false));
    session.affectedNoRow("UPDATE");

    assertThat(call.tables()).containsExactly("log", "t");
    assertThat(session.execute(SqlStatement.parse("commit", false)).role())
        .isEqualTo(Call.Role.COMMIT);
  }

  static Stream<Arguments> roles() {
    String kafka = sized(ints(18 << 16, 1) + "\0\0");
    String zooKeeper = sized(ints(0, 0, 0, 9, 0, 0, 16, 0, 0, 0, 0));
    String get = ints(60 << 16 | 70) + "\0\0\1q";
    return Stream.of(
        Arguments.of(resp("hgetall a"), false),
        Arguments.of(resp("eval_ro s 0"), false),
        Arguments.of(resp("delex a"), true),
        Arguments.of(resp("queue.forget a"), true),
        Arguments.of(mongo(1, 0, "aggregate\0a\0$match\0"), false),
        Arguments.of(mongo(1, 0, "aggregate\0a\0$merge\0"), true),
        Arguments.of(mongo(1, 0, "aggregate\0a\0$out\0"), true),
        Arguments.of(mongo(1, 0, "aggregate\0" + "a".repeat(20_000)), true),
        Arguments.of(mongo(1, 0, "listIndexes\0"), false),
        Arguments.of(mongo(1, 0, "renameCollection\0"), true),
        Arguments.of(kafka + sized(ints(60 << 16, 2)), false),
        Arguments.of(kafka + sized(ints(21 << 16, 2)), true),
        Arguments.of(zooKeeper + sized(ints(1, 6)), false),
        Arguments.of(zooKeeper + sized(ints(1, 7)), true),
        Arguments.of(AmqpDialect.HEADER + "\1\0\1" + sized(get + "\0") + "\316", false),
        Arguments.of(AmqpDialect.HEADER + "\1\0\1" + sized(get + "\1") + "\316", true));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("roles")
  void a_request_may_write_unless_it_is_a_known_read(String bytes, boolean mayWrite) {
    var found = new Conversation().fromClient(StandardCharsets.ISO_8859_1.encode(bytes));
    assertThat(found.get(found.size() - 1).call().role() == Call.Role.COMMIT).isEqualTo(mayWrite);
  }

  @ParameterizedTest
  @CsvSource({
    "GetOrder, READ",
    "GetUserOrCreate, COMMIT",
    "FindOneAndUpdate, COMMIT",
    "Query, COMMIT"
  })
  void a_grpc_method_is_a_read_only_by_convention(String method, Call.Role role) {
    assertThat(HttpCalls.ofGrpc("/shop.Shop/" + method).role()).isEqualTo(role);
  }

  @ParameterizedTest
  @CsvSource({"STREAM.INFO.a, READ", "STREAM.PURGE.a, COMMIT", "STREAM.MSG.DELETE.a, COMMIT"})
  void jetstream_requests_may_write(String subject, Call.Role role) {
    var conversation = new Conversation();
    conversation.fromServer(StandardCharsets.ISO_8859_1.encode("INFO {}\r\n"));
    var bytes = StandardCharsets.ISO_8859_1.encode("PUB $JS.API." + subject + " box 0\r\n\r\n");
    assertThat(conversation.fromClient(bytes).get(0).call().role()).isEqualTo(role);
  }

  @ParameterizedTest
  @CsvSource({
    "/v1/orders/0b9e3c1a-77aa-4bcd-8123-abcdefabcdef/items, /v1/orders/N/items",
    "user:ann.lee@example.org:cart, user:N:cart",
    "order-17, order-N",
    "token:xKqPzRtWmB, token:N",
    "a$b;*%, N",
    "job:deadbeef, job:N"
  })
  void keys_lose_their_ids(String key, String name) {
    assertThat(Subjects.ofKey(key)).isEqualTo(name);
  }

  @ParameterizedTest
  @CsvSource({
    "laptop.local, worker:laptop.local:mail, worker:0:mail",
    "laptop.local, /workers/laptop, /workers/0",
    "laptop, stock:laptops, stock:laptops",
    "'', /stock/, /stock/"
  })
  void keys_lose_the_host_name(String host, String key, String expected) {
    assertThat(HostName.of(host).replacedIn(key)).isEqualTo(expected);
  }
}
