// Starts Swagger UI on reference.html. The server has added its base path to the page's link to the document.
import { essentials, keyHeader, placeOf, prepareDocument } from "./referenceDocument.js";

const realServerWarning =
  "**This server is not a demo. A request that you try here takes real effect, in the name of whoever is signed in.** " +
  "**当前不是演示系统：在此发送的请求将以当前登录人的名义实际办理。**";

/** Gives a write a new key, unless the reader has entered one. crypto.randomUUID would need TLS. */
function addKey(request) {
  if (request.method !== "GET" && !request.headers[keyHeader]) {
    const bytes = crypto.getRandomValues(new Uint8Array(16));
    request.headers[keyHeader] = Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  }
  return request;
}

/**
 * A plugin that removes the box "Send empty value", which the viewer ticks for every optional field of a form. The
 * server reads an empty field like a missing one.
 */
const omitEmptyFields = () => ({ components: { ParameterIncludeEmpty: () => null } });

/**
 * A plugin that sends the texts of a form as they were typed. The viewer parses each as JSON if it can, which turns
 * 2026.10 into 2026.1. So each text is quoted first, and parsing restores it.
 */
function sendTextsAsTyped(system) {
  const { execute } = system.fn;
  const quote = ([name, value]) => [name, typeof value === "string" ? JSON.stringify(value) : value];

  function executeQuoted(request) {
    if (request.requestContentType !== "multipart/form-data") {
      return execute(request);
    }
    const fields = Object.entries(request.requestBody ?? {});
    return execute({ ...request, requestBody: Object.fromEntries(fields.map(quote)) });
  }
  return { fn: { execute: executeQuoted } };
}

/** Opens the operation that a link in a description names. The viewer would load itself again in a new tab. */
function followLink(event, viewer) {
  const link = event.target.closest('.renderedMarkdown a[href^="#/"]');
  if (!link) {
    return;
  }
  event.preventDefault();

  const [, tag, id] = link.hash.split("/");
  viewer.layoutActions.show(["operations-tag", tag], true);
  viewer.layoutActions.show(["operations", tag, id], true);
  requestAnimationFrame(() => document.getElementById(`operations-${tag}-${id}`)?.scrollIntoView());
}

async function start(main) {
  const address = document.getElementById("document").href;
  const response = await fetch(address);
  if (!response.ok) {
    throw new Error(`the server answered ${response.status}`);
  }
  const api = prepareDocument(await response.text());

  const isDemo = (await fetch(new URL("demo/accounts", address))).ok;
  if (!isDemo) {
    api.info.description = `${realServerWarning}\n\n${api.info.description}`;
  }

  const placeIn = (row) => placeOf(api.paths[row.get("path")][row.get("method")]);
  const viewer = window.SwaggerUIBundle({
    domNode: main,
    spec: api,
    plugins: [omitEmptyFields, sendTextsAsTyped],
    requestInterceptor: addKey,
    tryItOutEnabled: isDemo,
    deepLinking: true,
    docExpansion: "none",
    operationsSorter: (a, b) => placeIn(a) - placeIn(b),
    defaultModelsExpandDepth: -1, // each operation shows its own schemas
    defaultModelExpandDepth: 2, // a schema shows the types and descriptions of its fields
    syntaxHighlight: false, // colouring the long examples slows the whole page down
    validatorUrl: null, // the badge would come from another host
  });
  viewer.layoutActions.show(["operations-tag", essentials], true);
  main.addEventListener("click", (event) => followLink(event, viewer));
}

const main = document.getElementById("reference");
start(main).catch((error) => {
  main.textContent = `The API reference could not be loaded: ${error.message}.`;
});
