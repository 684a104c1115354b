import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { prepareDocument } from "./referenceDocument.js";

const text = readFileSync(new URL("../src/api/openapi.json", import.meta.url), "utf8");
const api = prepareDocument(text);
const operations = Object.values(api.paths).flatMap(Object.values);
const contents = (type: string) => operations.flatMap((operation) => operation.requestBody?.content[type] ?? []);

/** The texts, numbers, booleans and nulls in a JSON value. */
function leaves(value: unknown): unknown[] {
  return value !== null && typeof value === "object" ? Object.values(value).flatMap(leaves) : [value];
}

it("gives no optional parameter a value, and still tells its default", () => {
  const parameters = operations.flatMap((operation) => operation.parameters ?? []);
  const preset = parameters.filter((parameter) => "example" in parameter || "default" in parameter.schema);
  expect(preset.filter((parameter) => !parameter.required)).toEqual([]);

  const limit = api.paths["/api/v1/cases"].get.parameters.find(({ name }) => name === "limit");
  expect(limit.description).toContain("Default: `50`");
});

it("lets every field of every form start empty", () => {
  const fields = contents("multipart/form-data").flatMap((form) => Object.values(form.schema.properties));
  expect(new Set(fields.map((field) => JSON.stringify(field.example)))).toEqual(new Set(['""', "[]"]));
});

it("chooses no value in any JSON body that lacks a written example", () => {
  const bodies = contents("application/json").filter((body) => !body.examples);
  expect(new Set(bodies.flatMap((body) => leaves(body.example)))).toEqual(new Set(["", null]));
});

it("opens on about twenty operations", () => {
  expect(api.tags[0].name).toBe("Essentials");
  expect(operations.filter((operation) => operation.tags?.includes("Essentials"))).toHaveLength(21);
});

it("keeps the written examples", () => {
  const filing = (document) => document.paths["/api/v1/cases"].post.requestBody;
  expect(filing(api)).toEqual(filing(JSON.parse(text)));
});

it("leaves optional fields out of a blank body, at every depth", () => {
  const step = { $ref: "#/components/schemas/Step" };
  const Step = {
    type: "object",
    required: ["action", "approved", "days", "form", "steps", "target"],
    properties: {
      action: { type: "string", enum: ["withdraw"] },
      approved: { type: "boolean" },
      days: { type: "integer", maximum: 30 },
      form: {},
      steps: { type: "array", items: step },
      target: { $ref: "#/components/schemas/Target", description: "who gets it" },
      urgent: { type: "boolean" },
    },
  };
  const Target = { type: "object", required: ["unit"], properties: { unit: { type: "string" }, user: {} } };
  const post = { requestBody: { content: { "application/json": { schema: step } } } };

  const prepared = prepareDocument(
    JSON.stringify({ paths: { "/": { post } }, components: { schemas: { Step, Target } } }),
  );
  expect(prepared.paths["/"].post.requestBody.content["application/json"].example).toEqual({
    action: "",
    approved: null,
    days: null,
    form: {},
    steps: [{}],
    target: { unit: "" },
  });
});
