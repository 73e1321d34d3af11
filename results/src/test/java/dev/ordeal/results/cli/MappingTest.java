package dev.ordeal.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests ordinary logs from the first command to the verdict, and what the commands write. */
class MappingTest {
  private static final Pattern ARGUMENT = Pattern.compile("'([^']*)'|\\S+");
  private static final String STALE =
      """
      {"client_id":1,"cmd":"SET","req":{"k":"a","val":1},"t0":10,"t1":20,"status":"done"}
      {"client_id":1,"cmd":"CAS","req":{"k":"a","old":1,"val":2},"t0":30,"t1":40,"status":"done"}
      {"client_id":2,"cmd":"SET","req":{"k":"b","val":3},"t0":30,"t1":45,"status":"timed out"}
      {"client_id":2,"cmd":"GET","req":{"k":"c"},"t0":50,"t1":55,"status":"not found"}
      {"client_id":1,"cmd":"GET","req":{"k":"a"},"reply":1,"t0":60,"t1":70,"status":"done"}
      """;

  @TempDir private Path temp;
  private final StringWriter out = new StringWriter();
  private final Terminal terminal = new Terminal(out, out);

  private Path file(String text) throws IOException {
    return Files.writeString(temp.resolve("log"), text.replace(" / ", "\n"));
  }

  private int check(Path file, String model, String options) {
    var arguments = new ArrayList<>(List.of("check", file.toString(), "--model", model));
    ARGUMENT
        .matcher(options)
        .results()
        .forEach(one -> arguments.add(one.group(one.group(1) == null ? 0 : 1)));
    return terminal.ordeal(arguments);
  }

  private String advice() {
    return out.toString().lines().filter(line -> line.startsWith("  --")).findFirst().orElse("");
  }

  @Test
  void the_advice_leads_to_the_verdict_and_can_be_saved() throws IOException {
    Path saved = temp.resolve("mapping");
    assertThat(check(file(STALE), "cas-register-store", "")).isEqualTo(ExitCode.CORRUPT);
    assertThat(out.toString())
        .contains(
            "CAS.input=req.old,req.val",
            "--rename SET=write",
            "--type done=TYPE, the status of SET, CAS, GET");
    String options = advice() + " --type done=ok --type 'timed out=info' --type 'not found=nil'";

    assertThat(
            check(file(STALE), "cas-register-store", options + " --save-mapping '" + saved + "'"))
        .as("%s", out)
        .isEqualTo(ExitCode.INVALID);
    Path correct = file(STALE.replace("\"reply\":1", "\"reply\":2"));
    assertThat(check(correct, "cas-register-store", "--preview '@" + saved + "'"))
        .as("%s", out)
        .isZero();
    assertThat(out.toString()).contains("preview:     {:client_id 1", "p1 invoke SET [a 1]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          client,op,value,ts,took_ms / 1,write,1,1700000000000,1 / 1,write,2,1700000000002,9 \
          / 2,read,1,1700000000020,1 | start=ts if | --field start=ts | 1
          client,op,value,ts,took_ms / 1,write,1,1700000000009,9 / 1,write,2,1700000000012,2 \
          / 2,read,1,1700000000019,8 | else --field end=ts | --field end=ts | 0
          client,op,value,ts,took / 1,write,1,1700000000000,1 / 1,write,2,1700000000002,9 \
          / 2,read,1,1700000000020,1 | took:UNIT | --field start=ts --field duration=took:ms | 1
          client=1 op=write value=1 t0=1 t1=2 \
          / client=2 op=read value=7 t0=3 t1=4 err=timeout \
          / client=2 op=read value=1 t0=5 t1=6 | --field error=err | `` | 0
          client,op,result,value,start,end / 1,write,OK,1,1,2 / 1,write,ERR not leader,2,3,4 \
          / 2,read,1,,5,6 | ERR not leader=TYPE | --type 'ERR not leader=info' | 0
          client,op,value,start,end,error / 1,write,1,1,2, / 2,read,,3,4,key 7 not found \
          | key 7 not found=TYPE | --type 'key * not found=nil' | 1
          {"client":1,"op":"write","body":{"rev":1,"on":true},"start":1,"end":2} \
          / {"client":1,"op":"read","response":{"rev":0,"on":true},"start":3,"end":4} \
          | --field input=body --field output=response | `` | 1
          {"msg":"op start","client":1,"op":"read"} \
          / {"msg":"op done","client":1,"op":"read"} / {"msg":"workload finished"} \
          | op done=TYPE | --type 'op start=invoke' --type 'op done=ok' | 0
          client,op,value,start,end,status,detail / 0,write,1,1,2,ok, \
          / 1,read,,5,6,error,key not found | error=TYPE \
            | --type error=info --type 'key not found=nil' | 1
          client,op,value,start,end,error / 0,write,1,1,2, / 1,read,,5,6,KeyError \
          | KeyError=TYPE | --type KeyError=nil | 1
          client,op,value,start,end,status,error / 0,write,1,1,2,ok, \
          / 0,write,2,3,4,fail,timeout / 1,read,2,5,6,ok, | timeout=TYPE | --type timeout=info | 0
          {"req":"req-1","msg":"start","client":1,"op":"write","value":1} \
          / {"req":"req-1","msg":"done","client":1,"op":"write"} | start=TYPE \
            | --type start=invoke --type done=ok | 0
          `who | kind | val | t0 | t1 / ---+---+---+---+--- / 1 | write | 5 | 1 | 2 \
          / 1 | read | 5 | 3 | 4 / (2 rows)` | --field f=kind | `` | 0
          """)
  void the_advice_names_fields_and_asks_about_values(
      String log, String suggested, String answers, int verdict) throws IOException {
    assertThat(check(file(log), "register", "")).as("%s", out).isEqualTo(ExitCode.CORRUPT);
    assertThat(out.toString()).contains(suggested);
    String advice = advice();
    assertThat(advice).doesNotContain("--type", "--initial");
    assertThat(check(file(log), "register", advice)).as("%s", out).isNotEqualTo(1 - verdict);
    assertThat(check(file(log), "register", advice + " " + answers))
        .as("%s", out)
        .isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          client,op,value,ts,took_ms / 1,write,1,1700000000000,1 / 1,read,1,1700000000100,2 \
          | if ts is when an operation began
          client,op,value,started,ended / 1,write,1,5,2 / 2,read,1,9,4 | an op has no type
          """)
  void times_that_the_records_do_not_support_are_not_suggested(String log, String expectedText)
      throws IOException {
    assertThat(check(file(log), "register", "")).isEqualTo(ExitCode.CORRUPT);
    assertThat(out.toString()).contains(expectedText);
    assertThat(out.toString().lines()).noneMatch(line -> line.matches("  --.*(start|end)=.*"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          op,start,end / acquire,1,2 / release,3,4 | owner-aware-mutex | `` | 4
          client,op,value,start,end / 1,write,1,1,2 / 1,delete,1,3,4 / 1,read,1,5,6 \
          | register | --rename delete=write | 4
          client,op,value,start,end,error / 0,write,1,1,2, / 1,read,,5,6,NullPointerException \
          / 1,read,1,7,8, | register | `` | 0
          client,op,old,value,start,end,status / 0,write,,1,1,2,ok / 0,cas,1,2,3,4,mismatch \
          | cas-register | --field type=status --field cas.input=old,value \
          --type mismatch=false | 1
          client,op,input,output,start,end / 0,add,a,1,1,2 / 0,contains,a,0,3,4 | set \
          | --type add.1=true --type contains.0=false | 1
          client,event,op,arg,result / 0,invoke,add,2, / 0,error,add,2,unavailable \
          / 1,invoke,read,, / 1,ok,read,,[2] | grow-only-set \
          | --field type=event --type error=info --type unavailable=fail | 1
          client,op,input,output,start,end / 0,increment,1,1,1,2 / 0,increment,1,2,3,4 \
          / 1,increment,1,2,5,6 / 1,read,,3,7,8 | counter | `` | 2
          client,op,key,value,start,end / 0,add,a,2,1,2 / 0,read,a,9,3,4 / 0,read,b,7,5,6 \
          | counter | --initial 7 | 0
          client,op,value,start,end / 0,add,2,1,2 / 0,read,2,3,4 | counter | --initial 7 | 1
          client,op,value,start,end,level / 0,write,1,1,2,INFO / 0,write,2,5,6,ERROR \
          / 1,read,1,7,8,INFO | register | `` | 4
          {"client":0,"op":"write","value":2,"start":5,"end":6,"trace":{"error":"timeout"}} \
          | register | `` | 4
          op=write client=0 value=2 start=5 end=6 FAILED: timeout \
          / op=read client=1 start=7 end=8 | register | `` | 4
          client,op,value,start,end,shard_node / 0,write,1,1,2,a / 1,write,2,3,4,b \
          / 0,read,1,5,6,a | register | `` | 2
          client,op,value,start,end / 1,add,2,1,2 / 1,read,2,3,4 / 1,add,2,5,6 / 1,read,4,7,8 \
          | counter | `` | 0
          client,op,value,start,end / 1,write,1,1,2 / 1,delete,1,3,4 / 1,read,1,5,6 \
          | register | --rename delete=write --field delete.input= | 1
          client,op,value,start,end,cache / 1,write,1,1,2,hit / 1,read,1,3,4,miss \
          | register | --field type=cache --type hit=ok --type miss=ok | 0
          client,op,value,start,end,code / 1,write,1,1,2,200 / 1,read,1,3,4,404 \
          | register | --field type=code --type 200=ok --type 404=nil | 1
          client,op,input,output,start,end / 1,increment,1,1,1,2 / 2,increment,1,1,3,4 \
          / 1,read,,2,5,6 | counter | `` | 4
          client,op,input,output,start,end / 1,increment,1,1,1,2 / 2,increment,1,1,3,4 \
          / 1,read,,2,5,6 | counter | --field increment.output= | 0
          client,op,key,output,start,end / 1,increment,a,1,1,2 / 2,increment,b,1,3,4 \
          / 1,read,a,1,5,6 / 1,read,b,1,7,8 | counter | `` | 0
          client,op,value,start,end / 1,write,1,23:59:58,23:59:59 \
          / 2,read,1,00:00:01,00:00:02 | register | --order times | 4
          {"client":1,"op":"CAS","args":["k",1,2],"start":1,"end":2} | cas-register-store \
          | --field key=args.0 --field CAS.input=args.1,args.2 --initial 1 | 0
          """)
  void a_record_gets_the_meaning_that_its_model_needs(
      String log, String model, String options, int exit) throws IOException {
    assertThat(check(file(log), model, options)).as("%s", out).isEqualTo(exit);
  }

  @Test
  void a_truncated_duration_does_not_end_an_operation_too_early() throws IOException {
    // The second write may have lasted from 10.9 ms to 13.8 ms.
    String log = "client,op,value,at_ms,took_ms / 1,write,1,1,1 / 1,write,2,10,2 / 2,read,1,%d,1";
    String options = "--field start=at_ms --field duration=took_ms";
    assertThat(check(file(log.formatted(13)), "register", options)).as("%s", out).isZero();
    assertThat(check(file(log.formatted(14)), "register", options)).isEqualTo(ExitCode.INVALID);
  }

  @Test
  void a_violation_that_rests_on_an_assumption_is_inconclusive() throws IOException {
    Path zero = file("client,op,value,start,end / 1,read,0,1,2 / 1,write,1,3,4");
    assertThat(check(zero, "register", "")).isEqualTo(ExitCode.UNKNOWN);
    assertThat(check(zero, "register", "--initial nil")).isEqualTo(ExitCode.INVALID);

    var wrapped = new StringBuilder("client,op,value,start,end");
    for (int i = 0; i < 10; i++) {
      wrapped.append(
          " / 1,write,%1$d,%1$d1,%1$d2 / 1,read,Some(%1$d),%1$d3,%1$d4".formatted(i + 1));
    }
    assertThat(check(file(wrapped.toString()), "register", "")).isEqualTo(ExitCode.UNKNOWN);
    assertThat(out.toString()).contains("--preview");
  }

  @Test
  void a_violation_is_inconclusive_if_a_field_that_names_a_place_could_be_the_key()
      throws IOException {
    String log =
        "client,op,node,value,start,end / 1,write,a,1,1,2 / 1,write,b,2,3,4 / 2,read,a,%d,5,6";
    assertThat(check(file(log.formatted(1)), "register", "")).isEqualTo(ExitCode.UNKNOWN);
    assertThat(out.toString()).contains("key=node");
    assertThat(check(file(log.formatted(1)), "register", "--field key=node")).isZero();
    assertThat(check(file(log.formatted(1)), "register", "--ignore-field node"))
        .isEqualTo(ExitCode.INVALID);
    assertThat(check(file(log.formatted(3)), "register", "")).isEqualTo(ExitCode.INVALID);
  }

  @Test
  void a_violation_in_a_last_line_that_may_be_truncated_is_inconclusive() throws IOException {
    var log = new StringBuilder("client,op,start,end,value");
    for (int i = 1; i < 400; i++) {
      log.append(" / 1,write,%1$d1,%1$d2,%1$d".formatted(i));
    }
    log.append(" / 2,read,9000,9001,39");
    assertThat(check(file(log.toString()), "register", "")).isEqualTo(ExitCode.UNKNOWN);
    assertThat(check(file(log + " / "), "register", "")).isEqualTo(ExitCode.INVALID);
  }

  @Test
  void one_message_may_be_both_the_function_and_the_type() throws IOException {
    String log =
        "msg=\"acquire begin\" client=a lock=x / msg=\"acquire end\" client=a lock=x"
            + " / msg=\"acquire begin\" client=b lock=x / msg=\"acquire end\" client=b lock=x";
    assertThat(check(file(log), "mutex", "")).isEqualTo(ExitCode.CORRUPT);
    assertThat(check(file(log), "mutex", advice() + " --type *begin=invoke --type *end=ok"))
        .as("%s", out)
        .isEqualTo(ExitCode.INVALID);
  }

  @Test
  void a_read_that_lacks_one_of_many_elements_is_stale() throws IOException {
    var log = new StringBuilder("client,op,value,start,end");
    var read = new StringBuilder();
    for (int i = 1; i < 200; i++) {
      log.append(" / %d,add,%d,%d,%d".formatted(i % 4, i, 10 * i, 10 * i + 35));
      read.append(i == 50 ? "" : " " + i);
    }
    assertThat(check(file(log + " / 9,read,[" + read + "],9000,9001 / "), "grow-only-set", ""))
        .isEqualTo(ExitCode.INVALID);
    assertThat(out.toString()).contains("stale-read", "add 50").doesNotContain("thin-air");
  }

  @Test
  void the_unit_in_the_name_of_a_time_applies() throws IOException {
    String options = "--field start=start_us --field end=end_us --preview";
    assertThat(check(file("op,start_us,end_us / read,2000,3000"), "register", options)).isZero();
    assertThat(out.toString()).contains("0.002s p0 invoke read");
  }

  @Test
  void a_replica_that_only_serves_reads_is_no_key() throws IOException {
    var log = new StringBuilder("client,op,node,value,start,end");
    for (int i = 1; i < 13; i++) {
      log.append(" / 1,write,a,%1$d,%1$d1,%1$d2 / 1,read,b,%1$d,%1$d3,%1$d4".formatted(i));
    }
    assertThat(check(file(log + " / 1,read,b,1,900,901"), "register", ""))
        .isEqualTo(ExitCode.INVALID);
  }

  @Test
  void what_the_records_do_not_decide_is_listed() throws IOException {
    String log =
        "client,op,key_a,key_b,value,start,end,status / 1,write,a,b,1,1,2,ok"
            + " / 1,bump,c,d,2,3,4,gremlin / 1,read,a,b,1,5,6,ok";
    assertThat(check(file(log), "register", "--save-mapping '" + temp.resolve("out") + "'"))
        .isEqualTo(ExitCode.CORRUPT);
    assertThat(out.toString())
        .contains(
            "--field key=key_a or --field key=key_b",
            "--type gremlin=TYPE",
            "--rename bump=FUNCTION",
            "saved only once");
    assertThat(check(file(log), "register", "'@" + temp.resolve("out") + "'"))
        .isEqualTo(ExitCode.USAGE);
    assertThat(out.toString()).contains("no such file of options");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "check --model register --report",
        "check --model register --save-mapping",
        "convert --to edn -o"
      })
  void no_command_overwrites_its_input(String command) throws IOException {
    Path log = file("p0 invoke read / p0 ok read");
    var arguments = new ArrayList<>(List.of(command.split(" ")));
    arguments.addAll(List.of(temp.resolve(".").resolve("log").toString(), log.toString()));
    assertThat(terminal.ordeal(arguments)).isEqualTo(ExitCode.USAGE);
    assertThat(log).hasContent("p0 invoke read\np0 ok read");
  }

  @Test
  void a_failed_write_is_no_success() throws IOException {
    var full = Writer.nullWriter();
    full.close();
    String log = file("p0 invoke read").toString();
    assertThat(Main.run(new PrintWriter(full), new PrintWriter(out), "convert", log, "--to", "edn"))
        .isEqualTo(ExitCode.CORRUPT);
  }

  @Test
  @EnabledIf("hasJq")
  void the_recipe_of_the_manual_writes_the_canonical_format()
      throws IOException, InterruptedException {
    String manual = Files.readString(Path.of("../docs/reference/histories.md"));
    var recipe = Pattern.compile("(?s)```json\\R(.*?)```.*?jq -c '(.*?)'").matcher(manual);
    assertThat(recipe.find()).isTrue();
    Path converted = temp.resolve("history.jsonl");
    var jq = new ProcessBuilder("jq", "-c", recipe.group(2), file(recipe.group(1)).toString());
    assertThat(jq.redirectOutput(converted.toFile()).start().waitFor()).isZero();

    assertThat(check(converted, "register", "")).as("%s", out).isEqualTo(ExitCode.INVALID);
    var schema =
        JsonParser.parseString(Files.readString(Path.of("../docs/reference/history.schema.json")))
            .getAsJsonObject();
    var required =
        schema.getAsJsonArray("required").asList().stream().map(JsonElement::getAsString).toList();
    assertThat(Files.readAllLines(converted))
        .isNotEmpty()
        .allSatisfy(line ->
            assertThat(JsonParser.parseString(line).getAsJsonObject().keySet())
                .containsAll(required)
                .isSubsetOf(schema.getAsJsonObject("properties").keySet()));
  }

  static boolean hasJq() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .anyMatch(folder -> new File(folder, "jq").canExecute());
  }
}
