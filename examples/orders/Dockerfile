ARG JRE_IMAGE=eclipse-temurin:25-jre
FROM ${JRE_IMAGE}
COPY target/orders.jar target/dependency/ /app/
ENTRYPOINT ["java", "-cp", "/app/*", "OrderServer", "0.0.0.0", "8080"]
