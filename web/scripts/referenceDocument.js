// Adapts the OpenAPI document to Swagger UI. Only the viewer's copy changes.
export const keyHeader = "Idempotency-Key";

/** The group on which the reference opens. Its operations are in their own groups too. */
export const essentials = "Essentials";

/** Returns the place of an operation among the essential ones. All others come after them. */
export const placeOf = (operation) => operation["x-essential"] ?? Number.MAX_SAFE_INTEGER;

/** Parses the document, and removes the values that the viewer would put into a request by itself. */
export function prepareDocument(text) {
  const api = parseAsVersion30(text);
  api.tags = [{ name: essentials, description: "From signing in to a case's end. 常用接口" }, ...(api.tags ?? [])];
  for (const operation of Object.values(api.paths).flatMap(Object.values)) {
    if (operation["x-essential"]) {
      operation.tags.push(essentials);
    }
    for (const parameter of operation.parameters ?? []) {
      makeKeyOptional(parameter);
      emptyOptionalParameter(parameter);
    }

    const content = operation.requestBody?.content ?? {};
    emptyForm(content["multipart/form-data"]);
    addBlankExample(content["application/json"], api.components.schemas);
  }
  return api;
}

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
function makeKeyOptional(parameter) {
  if (parameter.name === keyHeader) {
    parameter.required = false;
    parameter.description = `**Required. If you leave it empty, this page sends a new one.** ${parameter.description}`;
  }
}

/** Moves the default and the example of an optional parameter into its description. The viewer would send them. */
function emptyOptionalParameter(parameter) {
  if (parameter.required) {
    return;
  }
  const { example, schema } = parameter;
  const notes = [parameter.description];
  if (schema.default !== undefined) {
    notes.push(`Default: \`${schema.default}\``);
  }
  if (example !== undefined && example !== schema.default) {
    notes.push(`Example: \`${example}\``);
  }

  parameter.description = notes.filter(Boolean).join("\n\n");
  delete parameter.example;
  delete schema.default;
}

/**
 * Lets each field of a form start empty. Without an example, the viewer fills in true, "string" or 0. Reset applies the
 * example of the whole form. That leaves a single file out, because its input would still show the file's name.
 */
function emptyForm(form) {
  if (!form) {
    return;
  }
  form.example = {};
  for (const [name, field] of Object.entries(form.schema.properties)) {
    field.example = field.type === "array" ? [] : "";
    if (field.format !== "binary") {
      form.example[name] = field.example;
    }
  }
}

/** Gives a JSON body without a written example a blank one. The viewer's own would have a value for every field. */
function addBlankExample(body, schemas) {
  if (body && !body.examples) {
    body.example = blankValue(body.schema, schemas);
  }
}

/**
 * Returns a value of a schema that has only the required fields, and chooses nothing. A text is empty, and a list has
 * one blank item. A boolean or a number is null, which the server refuses: `approved: false` would be a decision too.
 * `enclosing` names the schemas around this one, so that a schema which contains itself comes to an end.
 */
function blankValue(schema, schemas, enclosing = []) {
  const name = (schema.allOf?.[0] ?? schema).$ref?.split("/").pop();
  if (name) {
    return enclosing.includes(name) ? {} : blankValue(schemas[name], schemas, [...enclosing, name]);
  }

  const blank = (inner) => blankValue(inner, schemas, enclosing);
  switch (schema.type) {
    case "string":
      return "";
    case "boolean":
    case "integer":
    case "number":
      return null;
    case "array":
      return [blank(schema.items)];
    default: // an object, or a case's form, whose schema has no type
      return Object.fromEntries((schema.required ?? []).map((field) => [field, blank(schema.properties[field])]));
  }
}
