// Starts Swagger UI on reference.html. The server has added its base path to the page's link to the document.
const keyHeader = "Idempotency-Key";

const realServerWarning =
  "**This server is not a demo. A request that you try here takes real effect, in the name of whoever is signed in.** " +
  "**当前不是演示系统：在此发送的请求将以当前登录人的名义实际办理。**";

/**
 * Reads the document as OpenAPI 3.0. For 3.1, the viewer walks all schemas whenever it opens an operation, which takes
 * seconds. For 3.0, it resolves only those of the operation.
 */
function parseAsVersion30(text) {
  const api = JSON.parse(text, (_key, value) => toVersion30(value));
  return { ...api, openapi: "3.0.3" };
}

/** Rewrites a schema that uses a feature of 3.1, and returns any other value as it is. */
function toVersion30(value) {
  if (value?.$ref && value.description) {
    const { $ref, ...rest } = value;
    return { ...rest, allOf: [{ $ref }] }; // 3.0 ignores what stands beside a reference
  }
  if (Array.isArray(value?.type) && value.type.includes("null")) {
    return { ...value, type: value.type.find((type) => type !== "null"), nullable: true };
  }
  if (value?.contentEncoding === "base64") {
    return { ...value, format: "byte" };
  }
  return value;
}

/** Lets the viewer send a request whose key is left empty, which it refuses for a required parameter. */
function makeKeysOptional(api) {
  const operations = Object.values(api.paths).flatMap(Object.values);
  for (const parameter of operations.flatMap((operation) => operation.parameters ?? [])) {
    if (parameter.name === keyHeader) {
      parameter.required = false;
      parameter.description = `**Required. If you leave it empty, this page sends a new one.** ${parameter.description}`;
    }
  }
}

/** Gives a write a new key, unless the reader has entered one. crypto.randomUUID would need TLS. */
function addKey(request) {
  if (request.method !== "GET" && !request.headers[keyHeader]) {
    const bytes = crypto.getRandomValues(new Uint8Array(16));
    request.headers[keyHeader] = Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  }
  return request;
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
  const api = parseAsVersion30(await response.text());
  makeKeysOptional(api);

  const isDemo = (await fetch(new URL("demo/accounts", address))).ok;
  if (!isDemo) {
    api.info.description = `${realServerWarning}\n\n${api.info.description}`;
  }

  const viewer = window.SwaggerUIBundle({
    domNode: main,
    spec: api,
    requestInterceptor: addKey,
    tryItOutEnabled: isDemo,
    deepLinking: true,
    docExpansion: "none",
    defaultModelsExpandDepth: -1, // each operation shows its own schemas
    defaultModelExpandDepth: 2, // a schema shows the types and descriptions of its fields
    syntaxHighlight: false, // colouring the long examples slows the whole page down
    validatorUrl: null, // the badge would come from another host
  });
  main.addEventListener("click", (event) => followLink(event, viewer));
}

const main = document.getElementById("reference");
start(main).catch((error) => {
  main.textContent = `The API reference could not be loaded: ${error.message}.`;
});
