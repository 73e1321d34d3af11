package dev.ordeal.harness.cluster.services;

import com.github.luben.zstd.Zstd;
import java.io.IOException;
import java.sql.DriverManager;
import javax.naming.ldap.Rdn;
import net.jpountz.lz4.LZ4Factory;
import org.xerial.snappy.Snappy;

/** A {@link Caller} that starts only if it has three JNI libraries and some optional modules. */
public final class NativeCaller {
  private NativeCaller() {}

  /** Takes the arguments of {@link Caller#main}. */
  public static void main(String[] args) throws IOException {
    var data = new byte[1000];
    System.out.println(Zstd.compress(data).length);
    System.out.println(Snappy.compress(data).length);
    System.out.println(LZ4Factory.nativeInstance().fastCompressor().compress(data).length);
    System.out.println(DriverManager.getLoginTimeout() + Rdn.escapeValue("a,b"));
    Caller.main(args);
  }
}
