// Playwright cannot drive old browsers. A driver has the few commands that a Tab needs, in the browser's own protocol.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import connect from "chrome-remote-interface";
import { soon } from "../play.mjs";

/** The driver for a session of Chromium's DevTools protocol. */
export async function devToolsDriver(session) {
  const errors = [];
  session.on("Runtime.exceptionThrown", ({ exceptionDetails: e }) => errors.push(e.exception?.description ?? e.text));
  session.on("Runtime.consoleAPICalled", ({ type, args }) => {
    if (type === "error") {
      errors.push(args.map((arg) => arg.description ?? arg.value).join(" "));
    }
  });
  await session.send("Runtime.enable");
  return {
    errors,
    open: (url) => session.send("Page.navigate", { url }),
    resize: (size) =>
      session.send("Emulation.setDeviceMetricsOverride", { ...size, deviceScaleFactor: 1, mobile: false }),
    screenshot: async () => (await session.send("Page.captureScreenshot")).data,
    type: (text) => session.send("Input.insertText", { text }),
    async evaluate(expression) {
      const answer = await session.send("Runtime.evaluate", { expression, returnByValue: true, awaitPromise: true });
      assert.ok(!answer.exceptionDetails, answer.result.description);
      return answer.result.value;
    },
    async click(point) {
      for (const type of ["mousePressed", "mouseReleased"]) {
        await session.send("Input.dispatchMouseEvent", { type, ...point, button: "left", clickCount: 1 });
      }
    },
    async enter() {
      const key = { key: "Enter", code: "Enter", windowsVirtualKeyCode: 13 };
      await session.send("Input.dispatchKeyEvent", { type: "keyDown", text: "\r", ...key });
      await session.send("Input.dispatchKeyEvent", { type: "keyUp", ...key });
    },
  };
}

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

/** Starts a program, and waits until it says that it listens. */
async function listening(program, args, env) {
  const child = spawn(program, args, { env: { ...process.env, ...env } });
  const ended = once(child, "exit");
  let said = "";
  await new Promise((resolve, reject) => {
    const read = (chunk) => {
      said += chunk;
      if (/listening on/i.test(said)) {
        resolve();
      }
    };
    child.stdout.on("data", read);
    child.stderr.on("data", read);
    ended.then(() => reject(new Error(`${program} ended: ${said}`)), reject);
  });
  const stop = async () => {
    child.kill();
    await ended;
  };
  return { child, stop };
}

/** Starts Qt WebEngine 5.15, which is Chromium 87. */
export async function startQt() {
  const script = fileURLToPath(new URL("./qt.py", import.meta.url));
  const port = await freePort();
  const { child, stop } = await listening("/usr/bin/python3", [script], {
    QTWEBENGINE_REMOTE_DEBUGGING: String(port),
    QT_QPA_PLATFORM: "offscreen",
    QT_QUICK_BACKEND: "software",
    QTWEBENGINE_CHROMIUM_FLAGS: "--disable-gpu",
    ...(process.getuid() === 0 && { QTWEBENGINE_DISABLE_SANDBOX: "1" }),
  });
  const session = await soon(() => connect({ host: "127.0.0.1", port, local: true }).catch(() => false), 120_000);
  if (!session) {
    await stop();
    assert.fail("Qt WebEngine has opened no page");
  }
  const answers = createInterface({ input: child.stdout });
  const ask = async (command) => {
    child.stdin.write(`${command}\n`);
    const [answer] = await once(answers, "line");
    return answer;
  };
  return { ...(await devToolsDriver(session)), enter: () => ask("enter"), screenshot: () => ask("screenshot"), stop };
}

/** Starts a Firefox through geckodriver. */
export async function startFirefox(binary) {
  const port = await freePort();
  // With its sandbox, the tabs of Firefox 78 crash on Debian 12. It opens only our own pages.
  const env = { MOZ_DISABLE_CONTENT_SANDBOX: "1" };
  const { child, stop } = await listening(process.env.GECKODRIVER_PATH, ["--port", String(port)], env);
  const errors = [];
  createInterface({ input: child.stdout }).on("line", (line) => {
    if (line.includes("page error: ")) {
      errors.push(line);
    }
  });
  let address = `http://127.0.0.1:${port}/session`;
  const send = async (path, body, method = "POST") => {
    const headers = { "Content-Type": "application/json" };
    const answer = await fetch(address + path, { method, headers, body: JSON.stringify(body) });
    const { value } = await answer.json();
    assert.ok(answer.ok, value?.message);
    return value;
  };
  // Firefox's calls to its makers' services end at a proxy that answers nothing.
  const sink = createServer((socket) => socket.destroy()).unref();
  await once(sink.listen(0, "127.0.0.1"), "listening");
  const nowhere = `127.0.0.1:${sink.address().port}`;
  const alwaysMatch = {
    proxy: { proxyType: "manual", httpProxy: nowhere, sslProxy: nowhere },
    "moz:firefoxOptions": { binary, args: ["-headless"], prefs: { "browser.dom.window.dump.enabled": true } },
  };
  try {
    const { sessionId } = await send("", { capabilities: { alwaysMatch } });
    address += `/${sessionId}`;
    await send("/moz/addon/install", { path: fileURLToPath(new URL("./errors", import.meta.url)), temporary: true });
  } catch (error) {
    await stop();
    throw error;
  }
  const act = (type, actions) => send("/actions", { actions: [{ id: type, type, actions }] });
  const stroke = (value) => ["keyDown", "keyUp"].map((type) => ({ type, value }));
  const press = ["pointerDown", "pointerUp"].map((type) => ({ type, button: 0 }));
  return {
    errors,
    open: (url) => send("/url", { url }),
    resize: (size) => send("/window/rect", size),
    screenshot: () => send("/screenshot", undefined, "GET"),
    type: (text) => act("key", [...text].flatMap(stroke)),
    evaluate: (expression) => send("/execute/sync", { script: `return ${expression}`, args: [] }),
    click: (point) => act("pointer", [{ type: "pointerMove", ...point }, ...press]),
    enter: () => act("key", stroke("\uE006")),
    stop: () => send("", undefined, "DELETE").finally(stop),
  };
}
