// WebDriver reports no script errors. This add-on for Firefox runs before a page's scripts, and writes their errors to the standard output.
function report(...parts) {
  window.dump(`page error: ${parts.join(" ")}\n`);
}

window.addEventListener("error", (event) => report(event.message, event.filename));
window.addEventListener("unhandledrejection", (event) => report(event.reason));
globalThis.exportFunction(report, window.wrappedJSObject.console, { defineAs: "error" });
