// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.interactions.PointerInput;
import org.openqa.selenium.interactions.PointerInput.Origin;
import org.openqa.selenium.interactions.Sequence;
import org.openqa.selenium.logging.LogType;
import sandstore.RequiredTool;

/** The installed Chromium, without a window. It can resolve no host name. */
public final class Browser implements AutoCloseable {
  private static final File BINARY = new File("/usr/bin/chromium");
  private static final File DRIVER = new File("/usr/bin/chromedriver");
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  final ChromeDriver driver;

  /** Without a browser, see {@link RequiredTool}. */
  public Browser(String... arguments) {
    RequiredTool.check(
        BINARY.canExecute() && DRIVER.canExecute(),
        "the packages chromium and chromium-driver are not installed");
    ChromeOptions options = new ChromeOptions();
    options.setBinary(BINARY).setAcceptInsecureCerts(true);
    options.addArguments(
        "--headless",
        "--no-sandbox",
        "--disable-gpu",
        "--disable-dev-shm-usage",
        "--no-proxy-server",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--window-size=1280,900",
        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.*");
    options.addArguments(arguments);
    driver =
        new ChromeDriver(
            new ChromeDriverService.Builder().usingDriverExecutable(DRIVER).build(), options);
    driver.manage().timeouts().implicitlyWait(PATIENCE);
  }

  /** Drawing the moving messages without a GPU takes processor time from the nodes. */
  static Browser withReducedMotion() {
    return new Browser("--force-prefers-reduced-motion");
  }

  public void open(String address) {
    driver.get("about:blank");
    driver.get(address);
  }

  public WebElement find(String selector) {
    return driver.findElement(By.cssSelector(selector));
  }

  /** Presses keys, wherever the focus is. */
  void press(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  /** Waits until the button is enabled, and clicks it. */
  void click(String button) {
    driver
        .findElement(By.xpath("//button[not(@disabled) and starts-with(., '" + button + "')]"))
        .click();
  }

  /** The value of an expression in the page, as text. */
  public String value(String expression) {
    return String.valueOf(driver.executeScript("return " + expression));
  }

  String text(String selector) {
    return value("document.querySelector('" + selector + "')?.textContent");
  }

  void awaitText(String selector, String... parts) {
    eventually(() -> assertThat(text(selector)).contains(parts));
  }

  /** Waits until the page has the replies of all its commands. */
  void awaitReplies() {
    eventually(() -> assertThat(value("$('output').ariaBusy")).isNotEqualTo("true"));
  }

  static void eventually(org.awaitility.core.ThrowingRunnable assertion) {
    await().atMost(PATIENCE).pollDelay(Duration.ZERO).untilAsserted(assertion);
  }

  /** The errors in the console since the last call. */
  List<String> errors() {
    return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
        .map(Object::toString)
        .filter(line -> line.contains("SEVERE"))
        .toList();
  }

  void resize(int width, int height) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  /** Drags a finger from one element to another. */
  void swipe(String from, String to) {
    PointerInput finger = new PointerInput(PointerInput.Kind.TOUCH, "finger");
    Duration time = Duration.ofMillis(100);
    driver.perform(
        List.of(
            new Sequence(finger, 0)
                .addAction(finger.createPointerMove(time, Origin.fromElement(find(from)), 0, 0))
                .addAction(finger.createPointerDown(0))
                .addAction(finger.createPointerMove(time, Origin.fromElement(find(to)), 0, 0))
                .addAction(finger.createPointerUp(0))));
  }

  /** Waits until the whole element is in the window. */
  void awaitInSight(String selector) {
    String box = "document.querySelector('" + selector + "').getBoundingClientRect()";
    eventually(
        () ->
            assertThat(value("(box => box.top >= 0 && box.bottom <= innerHeight)(" + box + ")"))
                .as(selector + " is in sight")
                .isEqualTo("true"));
  }

  void setOffline(boolean offline) {
    driver.executeCdpCommand("Network.enable", Map.of());
    driver.executeCdpCommand(
        "Network.emulateNetworkConditions",
        Map.of("offline", offline, "latency", 0, "downloadThroughput", -1, "uploadThroughput", -1));
  }

  @Override
  public void close() {
    driver.quit();
  }
}
