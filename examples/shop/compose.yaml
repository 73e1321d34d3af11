services:
  app:
    build:
      context: .
      args:
        JRE_IMAGE: ${JRE_IMAGE:-eclipse-temurin:25-jre}
    deploy:
      replicas: 2
    ports: ["127.0.0.1::8080"]
    environment:
      SPRING_DATASOURCE_URL: jdbc:postgresql://db:5432/postgres
      SHOP_REDIS: redis://redis:6379
      SHOP_PAYMENTS: ${SHOP_PAYMENTS:-http://payments.example}
      SHOP_BUG: ${SHOP_BUG:-NONE}
    depends_on:
      db: { condition: service_healthy }
      redis: { condition: service_started }

  db:
    image: ${POSTGRES_IMAGE:-postgres:17}
    command: postgres -c fsync=off
    expose: ["5432"]
    environment:
      POSTGRES_PASSWORD: postgres
    healthcheck:
      test: ["CMD", "pg_isready", "--host=127.0.0.1"]
      interval: 1s
      retries: 30

  redis:
    image: ${REDIS_IMAGE:-redis:7}
    command: redis-server --appendonly yes --protected-mode no
    expose: ["6379"]
