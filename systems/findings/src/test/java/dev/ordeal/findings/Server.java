package dev.ordeal.findings;

import dev.ordeal.harness.cluster.services.Service;
import java.util.Locale;

/** The built-in servers that can be replicated. */
enum Server {
  POSTGRES,
  REDIS,
  MONGODB,
  RABBITMQ,
  KAFKA;

  Service process(String name) {
    return switch (this) {
      case POSTGRES -> Service.postgres(name);
      case REDIS -> Service.redis(name);
      case MONGODB -> Service.mongodb(name);
      case RABBITMQ -> Service.rabbitmq(name);
      case KAFKA -> Service.kafka(name);
    };
  }

  /**
   * Uses the image that a property such as {@code ordeal.redis.image} names, or else a stand-in.
   */
  Service container(String name) {
    String image = System.getProperty("ordeal." + word() + ".image", "");
    return Service.container(name, image.isEmpty() ? StandInImages.of(this) : image);
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
