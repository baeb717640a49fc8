// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Splitter;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openqa.selenium.By;
import org.openqa.selenium.JavascriptException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.bidi.module.Script;
import org.openqa.selenium.bidi.script.EvaluateResult;
import org.openqa.selenium.bidi.script.EvaluateResultExceptionValue;
import org.openqa.selenium.bidi.script.EvaluateResultSuccess;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.firefox.FirefoxDriver;
import org.openqa.selenium.firefox.FirefoxOptions;
import org.openqa.selenium.firefox.GeckoDriverService;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.interactions.PointerInput;
import org.openqa.selenium.interactions.PointerInput.Origin;
import org.openqa.selenium.interactions.Sequence;
import org.openqa.selenium.json.Json;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.remote.RemoteWebDriver;
import sandstore.RequiredTool;

/** The installed Chromium or Firefox, without a window. It can resolve no host name. */
public final class Browser implements AutoCloseable {
  private static final File BINARY = new File("/usr/bin/chromium");
  private static final File DRIVER = new File("/usr/bin/chromedriver");
  private static final Duration PATIENCE = Duration.ofSeconds(Integer.getInteger("patience", 60));

  final RemoteWebDriver driver;

  /** Without a browser, see {@link RequiredTool}. */
  public Browser(String... arguments) {
    this(startChromium(arguments));
  }

  private Browser(RemoteWebDriver driver) {
    this.driver = driver;
    driver.manage().timeouts().implicitlyWait(PATIENCE);
  }

  private static ChromeDriver startChromium(String... arguments) {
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
        // These parts of the browser's own window are pages too, and cost two seconds at each
        // start.
        "--disable-features=InitialWebUI,PreloadTopChromeWebUI,WebUIOmniboxAimPopup,WebUIOmniboxPopup,WebUIReloadButton",
        "--window-size=1280,900",
        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.*");
    options.addArguments(arguments);
    return new ChromeDriver(
        new ChromeDriverService.Builder().usingDriverExecutable(DRIVER).build(), options);
  }

  /** Firefox with reduced motion. As for a reader, each local file has a storage of its own. */
  static Browser firefox() {
    Optional<File> binary = program("firefox-esr").or(() -> program("firefox"));
    Optional<File> gecko = program("geckodriver");
    RequiredTool.check(
        binary.isPresent() && gecko.isPresent(), "Firefox and geckodriver are not installed");
    FirefoxOptions options =
        new FirefoxOptions()
            .setBinary(binary.orElseThrow().toPath())
            .addArguments("--headless", "--width=1280", "--height=900")
            .addPreference("remote.prefs.recommended", false)
            .addPreference("security.fileuri.strict_origin_policy", true)
            .addPreference("network.dns.disabled", true)
            .addPreference("network.proxy.type", 0)
            .addPreference("browser.preonboarding.enabled", false)
            .addPreference("datareporting.policy.dataSubmissionEnabled", false)
            .addPreference("ui.prefersReducedMotion", 1);
    options.enableBiDi().setAcceptInsecureCerts(true);
    return new Browser(
        new FirefoxDriver(
            new GeckoDriverService.Builder().usingDriverExecutable(gecko.orElseThrow()).build(),
            options));
  }

  /** On the PATH, or where {@code .ci/install-tools} puts it. */
  private static Optional<File> program(String name) {
    return Stream.concat(
            Splitter.on(File.pathSeparator).splitToStream(System.getenv().getOrDefault("PATH", "")),
            Stream.of("../.ci/target/geckodriver/bin"))
        .map(folder -> new File(folder, name).getAbsoluteFile())
        .filter(File::canExecute)
        .findFirst();
  }

  /** Only Chromium can change the size of its page, go offline, and report its console. */
  boolean isChromium() {
    return driver instanceof ChromeDriver;
  }

  private ChromeDriver chromium() {
    return (ChromeDriver) driver;
  }

  void doubleClick(String selector) {
    new Actions(driver).doubleClick(find(selector)).perform();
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
    return String.valueOf(run("return " + expression));
  }

  /**
   * Runs the body of a function in the page, and waits if it returns a promise. Firefox hides the
   * page's constants from a classic WebDriver script, so it gets the script by WebDriver BiDi.
   */
  @Nullable Object run(String body, String... arguments) {
    if (isChromium()) {
      return driver.executeScript(body, (Object[]) arguments);
    }
    String call =
        "Promise.resolve((function () {%s\n})(...%s)).then(result => JSON.stringify(result ?? null))"
            .formatted(body, new Json().toJson(arguments));
    EvaluateResult result =
        new Script(driver)
            .evaluateFunctionInBrowsingContext(
                driver.getWindowHandle(), call, true, Optional.empty());
    if (result instanceof EvaluateResultExceptionValue thrown) {
      throw new JavascriptException(thrown.getExceptionDetails().getText());
    }
    Object json = ((EvaluateResultSuccess) result).getResult().getValue().orElseThrow();
    return new Json().toType(json.toString(), Object.class);
  }

  /** The same for an array. */
  List<String> values(String expression) {
    return ((List<?>) Objects.requireNonNull(run("return " + expression)))
        .stream().map(String::valueOf).toList();
  }

  /** Whether the page has the layout of a desktop. */
  boolean isWide() {
    return value("innerWidth >= 960").equals("true");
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
    chromium()
        .executeCdpCommand(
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
    eventually(() ->
        assertThat(value("(box => box.top >= 0 && box.bottom <= innerHeight)(" + box + ")"))
            .as(selector + " is in sight")
            .isEqualTo("true"));
  }

  void setOffline(boolean offline) {
    chromium().executeCdpCommand("Network.enable", Map.of());
    chromium()
        .executeCdpCommand(
            "Network.emulateNetworkConditions",
            Map.of(
                "offline",
                offline,
                "latency",
                0,
                "downloadThroughput",
                -1,
                "uploadThroughput",
                -1));
  }

  @Override
  public void close() {
    driver.quit();
  }
}
