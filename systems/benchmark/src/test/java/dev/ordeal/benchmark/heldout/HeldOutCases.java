package dev.ordeal.benchmark.heldout;

import static dev.ordeal.benchmark.Case.MISSING;
import static dev.ordeal.benchmark.Case.NO_START;
import static dev.ordeal.benchmark.Case.REPEATED;
import static dev.ordeal.benchmark.Case.STUCK;
import static dev.ordeal.benchmark.Fixture.JDBC;
import static dev.ordeal.benchmark.Fixture.LOGGING;
import static dev.ordeal.workloads.Effect.atLeastOnce;
import static dev.ordeal.workloads.Effect.exactlyOnce;

import dev.ordeal.benchmark.Case;
import dev.ordeal.benchmark.Fixture;
import java.util.List;

/** The published bugs that were set aside while the default plan was designed. */
public final class HeldOutCases {
  private static final String PAHO = "org.eclipse.paho:org.eclipse.paho.client.mqttv3:";

  /** Has the SQL script, which the jar of the older release lacks. */
  private static final String QUARTZ_SCHEMA = "org.quartz-scheduler:quartz:2.3.2:sources";

  private HeldOutCases() {}

  public static List<Case> all() {
    return List.of(
        new Case("curator-1140", "Curator", "apache/curator/issues/1140")
            .buggy("org.apache.curator:curator-recipes:5.2.1")
            .fixed("org.apache.curator:curator-recipes:5.3.0")
            .current("org.apache.curator:curator-recipes:5.9.0")
            .application("heldout.CuratorQueue", LOGGING)
            .needs(Fixture::zooKeeper)
            .effect(fixture -> atLeastOnce(fixture.recorded("done")))
            .plan(25, "partition app|zookeeper refuse, once for 15 s after 3 s")
            .cause(MISSING, "Background (operation )?retry gave up"),
        new Case("disklrucache-16", "DiskLruCache", "JakeWharton/DiskLruCache/issues/16")
            .buggy("com.jakewharton:disklrucache:1.3.1")
            .safeSetting()
            .application("heldout.DiskCache")
            .effect(fixture -> exactlyOnce(fixture.stored()))
            .plan(8, "kill app, once for 1 s after 3 s")
            .cause(MISSING, "opening the cache deleted a committed entry"),
        new Case("h2-580", "H2", "h2database/h2database/issues/580")
            .buggy("com.h2database:h2:1.4.196")
            .fixed("com.h2database:h2:1.4.197")
            .current("com.h2database:h2:2.6.260")
            .application("heldout.H2Reports")
            .effect(fixture -> exactlyOnce(fixture.stored()))
            .plan(40, "kill app, 100 ms of every 5 s")
            .cause(NO_START, "NullPointerException.*\\s+at \\S+ValueDataType.compare"),
        new Case("jetcd-1444", "jetcd", "etcd-io/jetcd/issues/1444")
            .buggy("io.etcd:jetcd-core:0.8.2")
            .fixed("io.etcd:jetcd-core:0.8.5")
            .current("io.etcd:jetcd-core:0.8.7")
            .application("heldout.JetcdPuts", LOGGING)
            .needs(Fixture::etcd)
            .effect(fixture -> exactlyOnce("writes", Observers::writesInEtcd))
            .plan(
                20, "slow app|etcd 200 ms, once for 16 s; and reset app->etcd, 50 ms of every 4 s")
            .cause(REPEATED, "retry \\(attempt: \\d+, error: .*UNAVAILABLE"),
        new Case("okhttp-2394", "OkHttp", "square/okhttp/issues/2394")
            .buggy("com.squareup.okhttp3:okhttp:3.2.0")
            .safeSetting()
            .current("com.squareup.okhttp3:okhttp-jvm:5.5.1")
            .application("heldout.OkHttpPosts")
            .needs(Fixture::api)
            .effect(fixture -> exactlyOnce(fixture.recorded("api")))
            .plan(8, "lose-responses app->api 0.3 reset, once for 4 s after 2 s")
            .cause(REPEATED, "(sending /charges/\\d+)\\s(?s:.){0,50000}?\\1\\s"),
        new Case("paho-1028", "Paho", "eclipse-paho/paho.mqtt.java/issues/1028")
            .buggy(PAHO + "1.2.5")
            .fixed(PAHO + "1.2.4")
            .application("heldout.PahoMemory")
            .needs(Fixture::mosquitto)
            .effect(fixture -> atLeastOnce(fixture.recorded("published")))
            .plan(14, "lose-responses app->mqtt 1 silence, once for 10 s after 2 s")
            .cause(
                STUCK, "(?s)\\A.*?Client is not connected.*\"MQTT Rec[^\"]*\"[^\"]*readMqttWire"),
        new Case("quartz-93", "Quartz", "quartz-scheduler/quartz/issues/93")
            .buggy("org.quartz-scheduler:quartz:2.2.3", QUARTZ_SCHEMA)
            .fixed("org.quartz-scheduler:quartz:2.3.2")
            .current("org.quartz-scheduler:quartz:2.5.2")
            .application("heldout.QuartzRecovery", JDBC)
            .needs(Fixture::postgres)
            .effect(fixture -> atLeastOnce(fixture.rows()))
            .plan(15, "when 30 ok do: when app logs \"the job runs\": kill it, once for 3 s")
            .cause(MISSING, "the overdue trigger is BLOCKED with the fired triggers \\{}"),
        new Case("redisson-3850", "Redisson", "redisson/redisson/issues/3850")
            .buggy("org.redisson:redisson:3.16.3")
            .fixed("org.redisson:redisson:3.16.4")
            .current("org.redisson:redisson:4.8.0")
            .application("heldout.RedissonList", LOGGING)
            .needs(Fixture::redis)
            .effect(fixture -> exactlyOnce("done", Observers::listInRedis))
            .plan(12, "pause redis, 2 s of every 5 s")
            .cause(REPEATED, "attempt \\d for command .*RPUSH"),
        new Case(
                "spring-data-redis-2833",
                "Spring Data Redis",
                "spring-projects/spring-data-redis/issues/2833")
            .buggy("org.springframework.data:spring-data-redis:3.2.1", "redis.clients:jedis:5.0.2")
            .safeSetting()
            .current(
                "org.springframework.data:spring-data-redis:4.2.1", "redis.clients:jedis:8.0.2")
            .application("heldout.SpringStreams", LOGGING)
            .needs(Fixture::redis)
            .effect(fixture -> atLeastOnce(fixture.recorded("done")))
            .plan(10, "kill redis, once for 2 s after 4 s")
            .cause(MISSING, "no thread runs StreamPollTask"));
  }
}
