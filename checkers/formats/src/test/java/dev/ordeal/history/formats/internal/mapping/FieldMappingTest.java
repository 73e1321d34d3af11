package dev.ordeal.history.formats.internal.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.history.History;
import dev.ordeal.history.JsonLines.Limits;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.formats.HistoryFormat;
import dev.ordeal.history.formats.ImportOptions;
import dev.ordeal.history.formats.ImportOptions.Order;
import dev.ordeal.history.formats.Imported;
import dev.ordeal.history.formats.JepsenEdn;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which meanings the fields of a file get. In the files, a slash ends a line. */
class FieldMappingTest {

  private static Imported read(String text, ImportOptions options) throws IOException {
    byte[] file = text.replace(" / ", "\n").getBytes(UTF_8);
    return HistoryFormat.readAny(new ByteArrayInputStream(file), options);
  }

  private static String ops(History history) {
    return history.stream()
        .map(op -> op.toString().replaceFirst("\\S+ ", ""))
        .collect(Collectors.joining(" / "));
  }

  private static String ops(String text) throws IOException {
    return ops(read(text, ImportOptions.standard()).history());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          process,type,f,val / 0,invoke,write,1 / 0,ok,write,1 | --field input=val
          client_id,type,f / 1,invoke,lock / 2,invoke,lock | --field process=client_id
          process,type,f,value,response / 0,invoke,read,, / 0,ok,read,,1 | --field output=response
          process,type,f,value,by / 0,invoke,add,,5 / 0,invoke,put,1, | --field input=by
          process,type,f,value,k / 0,invoke,write,1,x / 1,invoke,write,1,y | --field key=k
          process,type,f,value,won / 0,ok,cas,1,true / 0,ok,read,1,false | won (the output
          process,type,f,t0,t1 / 0,ok,lock,1,2 / 1,ok,lock,3,4 | --field start=t0 --field end=t1
          process,type,f,start,took / 0,ok,lock,1,2 | has a start but no end
          process,f,start,end,status / 0,lock,1,2,fail | status (the error
          process,f,start,end,code / 0,lock,1,2,200 / 0,lock,3,4,500 | --field type=code
          process,f,start,end,result / 0,lock,1,2,timeout | could be a status
          process,f,start,end,status / 0,lock,1,2, / 0,lock,3,4,timeout | status (the error or type
          process,f,start,end,exception / 0,a,1,2, / 0,a,3,4,Timeout | --field error=exception
          process,type,f,value,aborted / 0,ok,write,1,true / 0,ok,write,2, | aborted (the
          process,type,f,time,latency_ms / 0,ok,read,5,1 | could be the start or the end
          process,f,start,end / 0,a,2,2 / 0,a,1,1 / 0,a,2,2 | record finer times
          process,type,f,value,reply / 0,ok,read,[1 nil],1 / 0,ok,read,[1 nil],2 | reply (the
          process,type,f,value,reply / 0,ok,txn,[[r x nil]],[1] / 0,ok,txn,[[w x 1]], | reply (the
          process,type,status / 0,write,ok | --field f=type --field type=status
          client,thread,type,f / 1,2,invoke,read | --field process=client or --field process=thread
          process,type,f,value,result / 0,invoke,read,, / 0,ok,read,1,OK | --field output=value or
          process,type,f,ts / 0,invoke,read,3/1/26 10:00 | --ignore-field ts
          process,type,f,start,end / 0,ok,read,2,1 | line 2: the operation ends before it starts
          process,type,f,start,end / 0,ok,read,1,3 / 0,ok,read,2,4 | only one pending operation
          process,type,f,value / 0,invoke,cas,[1,2] | line 2: the row has 5 cells
          process,type,f,f / 0,invoke,read,write | the column f occurs twice
          {:process 0 :type :invoke :f :r} {:type :invoke :f :r} | this op has no process
          {"process":0,"type":"invoke","f":"write","value":{1, 2}} | must be followed by a colon
          {:a [{:type :ok :f :r}] :b [{:type :ok :f :r}]} | both a and b hold ops
          """)
  void a_missing_or_ambiguous_meaning_is_rejected_with_the_fix(String text, String message) {
    assertThatThrownBy(() -> ops(text))
        .isInstanceOf(MalformedHistoryException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "process,type,f,value,result / 0,invoke,read,, / 0,ok,read,,1",
        "process,type,f,value,node,latency_ms / 0,invoke,read,,n1, / 0,ok,read,1,n2,5",
        "Export of run 5 /  / Process;Type;F;Value / ;;; / 0;invoke;read;NULL / 0;OK;read;1.0",
        " process | type | f | value / -----+---+---+--- / 0 | invoke | read |  / 0 | ok | read | 1"
            + " / (2 rows)",
        "+---+ / | process | type | f | value | / +---+ / | 0 | invoke | read | NULL | / | 0 | ok |"
            + " read | 1 | / +---+",
        "09:00:01 building / 09:00:02 0.1s p0 invoke read / 09:00:02 0.2s p0 ok read 1",
        "2026-03-01T09:00:00.1234567Z {:process 0 :type :invoke :f :read} /"
            + " 2026-03-01T09:00:00.2234567Z {:process 0 :type :ok :f :read :value 1}",
        "0\t:invoke\t:read\tnil / INFO jepsen.a0 says {:type :ok :f :write} / 0\t:ok\t:read\t1",
      })
  void these_are_all_one_read(String text) throws IOException {
    assertThat(ops(text)).isEqualTo("p0 invoke read / p0 ok read 1");
  }

  @Test
  void the_mapping_is_reported_in_one_line() throws IOException {
    var options = ImportOptions.standard().withField("process", "who").ignoringField("shard");
    assertThat(read("who,type,op,shard,node / 1,invoke,read,2,n1", options).notes())
        .containsExactly("fields process=who, type, f=op; unused: shard, node");
  }

  @Test
  void an_option_that_names_no_field_of_the_file_is_rejected() {
    var options = ImportOptions.standard().withField("key", "k");
    assertThatThrownBy(() -> read("process,type,f / 0,invoke,read", options))
        .hasMessage("an option names the field k, but the fields are process, type, f");
    assertThatThrownBy(() -> read("p0 invoke read", options))
        .hasMessageContaining("no named fields");
  }

  @Test
  void operations_that_touch_are_concurrent_unless_one_client_ran_both() throws IOException {
    assertThat(read("process,f,start,end / 1,c,5,9 / 0,b,5,5 / 0,a,1,5", ImportOptions.standard()))
        .extracting(imported -> imported.history().toString().replaceAll("0\\.0+| +(?= )", ""))
        .isEqualTo(
            """
            1s p0 invoke a
            5s p0 ok a
            5s p0 invoke b
            5s p0 ok b
            5s p1 invoke c
            9s p1 ok c
            """);
  }

  @Test
  void an_operation_without_an_end_or_with_an_error_is_indeterminate() throws IOException {
    assertThat(ops("process,f,start,end,error / 0,a,1,, / 0,b,2,3,timeout"))
        .isEqualTo("p0 invoke a / p0 info a / p1 invoke b / p1 info b ! timeout");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "false", "0", "none", "-", "{}"})
  void a_value_that_means_no_error_is_none(String error) throws IOException {
    assertThat(ops("process,f,start,end,error / 0,a,1,2," + error)).contains("p0 ok a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "process,f,start,end / 0,c,2,2 / 0,b,1,1 / 0,a,1,1",
        "process,f,start,end / 0,a,-9,-8 / 0,b,-2,3 / 0,c,4,5",
        ",process,f,value,start,end / 0,0,a,,1,1 / 1,0,b,,1,1 / 2,0,c,,2,2"
      })
  void times_may_be_coarse_reversed_or_negative(String text) throws IOException {
    assertThat(ops(text))
        .isEqualTo("p0 invoke a / p0 ok a / p0 invoke b / p0 ok b / p0 invoke c / p0 ok c");
  }

  @Test
  void an_option_may_name_a_nested_field() throws IOException {
    var options = ImportOptions.standard().withField("f", "req.op").withField("key", "req.key");
    String text =
        "{'process': 0, 'type': 'invoke', 'value': null, 'req': {'op': 'read', 'key': '1.10', 'n':"
            + " 1}}";
    var imported = read(text, options);
    assertThat(ops(imported.history())).isEqualTo("p0 invoke read [\"1.10\" nil]");
    assertThat(imported.notes().get(0)).endsWith("unused: req.n");
    assertThat(ops("process,type,f,key / 0,invoke,read,1.10")).isEqualTo(ops(imported.history()));
  }

  @Test
  void a_key_is_merged_unless_the_whole_file_has_it_in_the_values() throws IOException {
    assertThat(ops("process,type,f,key,value / 0,invoke,cas,1,[1 2] / 1,invoke,write,1,5"))
        .isEqualTo("p0 invoke cas [1 [1 2]] / p1 invoke write [1 5]");
    assertThat(ops("process,type,f,key,value / 0,invoke,write,1,[1 2] / 1,invoke,read,1,"))
        .isEqualTo("p0 invoke write [1 2] / p1 invoke read [1 nil]");
  }

  @Test
  void equal_sets_are_equal_values() {
    assertThat(JepsenEdn.value("[#{2 10 1} #{{:a 1 :b #{:y :x}} {:a 2} nil}]"))
        .isEqualTo(JepsenEdn.value("[#{1 2 10} #{{:a 2} nil {:b #{:x :y} :a 1}}]"));
  }

  @Test
  void logs_without_times_are_not_taken_to_have_run_one_after_the_other() throws IOException {
    String log = "[0 :invoke :read] [0 :ok :read] [0 :invoke :add] [0 :ok :add] ".repeat(5);
    String both = log + log.replace('0', '1');
    assertThatThrownBy(() -> ops(both)).hasMessageContaining("--order none");
    var unordered = read(both, ImportOptions.standard().orderedBy(Order.NONE)).history();
    assertThat(unordered).hasSize(40).allMatch(op -> op.time() == 0);
    var ordered = read(both, ImportOptions.standard().orderedBy(Order.LINES)).history();
    assertThat(ordered.time(20)).isGreaterThan(ordered.time(19));
  }

  @Test
  void every_member_of_a_gzip_file_is_read_and_a_truncated_one_is_rejected() throws IOException {
    var out = new ByteArrayOutputStream();
    for (String line : new String[] {"p0 invoke read\n", "p0 ok read 1\n"}) {
      try (var gzip = new GZIPOutputStream(out)) {
        gzip.write(line.getBytes(UTF_8));
      }
    }
    byte[] file = out.toByteArray();
    var options = ImportOptions.standard();
    assertThat(HistoryFormat.readAny(new ByteArrayInputStream(file), options).history()).hasSize(2);
    var cut = new ByteArrayInputStream(Arrays.copyOf(file, file.length - 10));
    assertThatThrownBy(() -> HistoryFormat.readAny(cut, options)).hasMessageContaining("truncated");
    out.write("p0 invoke read\n".getBytes(UTF_8));
    var longer = new ByteArrayInputStream(out.toByteArray());
    assertThatThrownBy(() -> HistoryFormat.readAny(longer, options))
        .hasMessageContaining("follows the gzip stream");
  }

  @Test
  void a_history_in_one_object_may_be_longer_than_the_limit_of_a_value() throws IOException {
    String read = "{\"type\":\"invoke\",\"f\":\"r\"},{\"type\":\"ok\",\"f\":\"r\"},";
    var options = ImportOptions.of(new Limits(100, 1000));
    assertThat(read("{\"history\":[" + read.repeat(100) + "]}", options).history()).hasSize(200);
  }
}
