module com.example.locks {
  requires java.net.http;
  requires jdk.httpserver;
}
