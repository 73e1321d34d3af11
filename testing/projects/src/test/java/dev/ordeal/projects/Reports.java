package dev.ordeal.projects;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** Reads test results from a build tool's XML reports. */
final class Reports {
  private Reports() {}

  /**
   * Returns the failure text of each test by name. The text is empty if the test passed. A factory
   * shares its name with its numbered tests.
   */
  static Map<String, String> below(Path folder) throws IOException {
    var tests = new LinkedHashMap<String, String>();
    if (Files.isDirectory(folder)) {
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.filter(f -> f.toString().endsWith(".xml")).toList()) {
          read(file, tests);
        }
      }
    }
    return tests;
  }

  private static void read(Path file, Map<String, String> tests) throws IOException {
    try {
      var parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
      var cases = parser.parse(file.toFile()).getElementsByTagName("testcase");
      for (int i = 0; i < cases.getLength(); i++) {
        var test = (Element) cases.item(i);
        var why = new StringBuilder();
        for (String kind : new String[] {"failure", "error", "skipped"}) {
          var of = test.getElementsByTagName(kind);
          if (of.getLength() > 0) {
            why.append(kind).append(": ").append(of.item(0).getTextContent());
          }
        }
        tests.merge(
            test.getAttribute("name").replaceAll("\\(.*", ""), why.toString(), String::concat);
      }
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException(file + " is no report: " + e.getMessage(), e);
    }
  }
}
