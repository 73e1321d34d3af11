services:
  app:
    build:
      context: .
      args:
        JRE_IMAGE: ${JRE_IMAGE:-eclipse-temurin:25-jre}
    ports: ["8080:8080"]
    environment:
      DB_URL: jdbc:postgresql://db:5432/postgres?user=postgres&password=secret
      DUAL_WRITE: ${DUAL_WRITE:-false}
    depends_on:
      db: { condition: service_healthy }

  db:
    image: ${POSTGRES_IMAGE:-postgres:17}
    environment:
      POSTGRES_PASSWORD: secret
    healthcheck:
      test: ["CMD", "pg_isready", "--host=127.0.0.1"]
      interval: 1s
      retries: 30
