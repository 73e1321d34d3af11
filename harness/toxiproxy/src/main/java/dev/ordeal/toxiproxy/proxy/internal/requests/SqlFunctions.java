package dev.ordeal.toxiproxy.proxy.internal.requests;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * The built-in functions of PostgreSQL and MySQL that are known to change no data. Any other
 * function may write. A missing name only costs some experiments.
 */
final class SqlFunctions {
  /** Drivers and pools call these to test a connection. */
  private static final Set<String> STATUS =
      Subjects.words(
          """
          version now database user cast set_config connection_id pg_is_in_recovery pg_backend_pid
          current_database current_date current_schema current_schemas current_setting current_time
          current_timestamp current_user
          """);

  private static final Set<String> BLOCKING =
      Subjects.words("pg_advisory_lock pg_advisory_lock_shared get_lock pg_sleep sleep");

  /** These may precede a parenthesis, but are no functions. */
  private static final Set<String> KEYWORDS =
      Subjects.words(
          """
          against all and any array as between binary by case cube distinct div else except exists
          filter first from group having ilike in index intersect interval is join key lateral like
          limit materialized next not offset on only operator or over overlaps partition regexp
          rollup row select sets some then to union using value values varying when where xor zone
          """);

  /** A lock ends with its session, and a gap in a sequence is no damage. */
  private static final Set<String> READS =
      Subjects.words(
          """
          nextval currval lastval last_insert_id row_count found_rows release_lock is_free_lock
          is_used_lock txid_current txid_current_snapshot pg_current_xact_id pg_current_snapshot
          pg_snapshot_xmin txid_snapshot_xmin pg_typeof hashtext hashtextextended
          avg bit_and bit_or bool_and bool_or count every group_concat grouping max min mode
          percentile_cont percentile_disc stddev string_agg sum variance any_value
          cume_dist dense_rank first_value lag last_value lead nth_value ntile percent_rank rank
          row_number coalesce convert greatest if ifnull isnull least nullif field
          abs ceil ceiling exp floor ln log mod pow power rand random round sign sqrt trunc truncate
          ascii btrim char char_length character_length chr concat concat_ws decode encode
          find_in_set format hex initcap instr lcase left length locate lower lpad ltrim match md5
          octet_length position quote_ident quote_literal repeat replace reverse right rpad rtrim
          sha1 sha2 sha256 similarity split_part starts_with strpos substr substring substring_index
          translate trim ucase unaccent unhex upper bin_to_uuid uuid_to_bin uuid gen_random_uuid
          adddate age clock_timestamp convert_tz curdate curtime date date_add date_bin date_format
          date_part date_sub date_trunc datediff day extract from_unixtime hour localtimestamp
          make_date make_interval minute month second statement_timestamp str_to_date sysdate time
          timediff timestamp timestampadd timestampdiff timezone transaction_timestamp
          unix_timestamp utc_timestamp week year
          to_char to_date to_json to_jsonb to_number to_regclass to_timestamp to_tsquery to_tsvector
          plainto_tsquery websearch_to_tsquery ts_rank row_to_json string_to_array cardinality
          generate_series generate_subscripts unnest decimal numeric varchar
          """);

  private static final Pattern FAMILIES =
      Pattern.compile(
          "pg_(?:try_)?advisory_\\w+|pg_get_\\w+|regexp_\\w+"
              + "|array_(?:agg|append|cat|length|lower|position|remove|to_json|to_string|upper)"
              + "|jsonb?_(?:agg|array\\w*|build_\\w+|contains\\w*|each\\w*|exists|extract\\w*"
              + "|length|object\\w*|path_\\w+|query|set|table|to_record\\w*|type\\w*"
              + "|unquote|value)");

  private SqlFunctions() {}

  static boolean isStatus(String word) {
    return STATUS.contains(word);
  }

  static boolean blocks(String word) {
    return BLOCKING.contains(word);
  }

  /** Returns whether a word before a parenthesis may be a function that writes. */
  static boolean mayWrite(String word) {
    return !(KEYWORDS.contains(word)
        || isStatus(word)
        || blocks(word)
        || READS.contains(word)
        || Character.isDigit(word.charAt(0))
        || FAMILIES.matcher(word).matches());
  }
}
