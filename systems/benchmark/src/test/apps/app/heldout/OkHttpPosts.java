package app.heldout;

import static java.util.concurrent.TimeUnit.SECONDS;

import app.App;
import java.io.IOException;
import java.util.List;
import okhttp3.ConnectionSpec;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;

/** Sends one POST for each action, and never retries. The safe setting stops OkHttp's retries. */
public class OkHttpPosts {
  public static void main(String[] arguments) throws Exception {
    var builder = new OkHttpClient.Builder().connectionSpecs(List.of(ConnectionSpec.CLEARTEXT));
    builder.connectTimeout(1, SECONDS).readTimeout(1, SECONDS).writeTimeout(1, SECONDS);
    builder.retryOnConnectionFailure(!App.safe());
    builder.addNetworkInterceptor(chain -> {
      App.log("sending " + chain.request().url().encodedPath());
      return chain.proceed(chain.request());
    });
    var http = builder.build();
    var body = RequestBody.create(MediaType.parse("text/plain"), "charge");
    App.serve(id -> {
      var request = new Request.Builder().url("http://" + App.address("api") + "/charges/" + id);
      var response = http.newCall(request.post(body).build()).execute();
      response.body().close();
      if (!response.isSuccessful()) {
        throw new IOException("status " + response.code());
      }
    });
  }
}
