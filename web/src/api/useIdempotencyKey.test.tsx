import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { ApiError, networkError } from "./errors";
import { keyedSender, useIdempotencyKey } from "./useIdempotencyKey";

/** Says whether the same content keeps its key after an error. */
function KeyAfter({ error }: { error: ApiError }) {
  const { header, failed } = useIdempotencyKey();
  const first = header("同意");
  failed(error);
  return header("同意")["Idempotency-Key"] === first["Idempotency-Key"] ? "same" : "new";
}

it.each([
  ["new", new ApiError(409, "case.halted", "")],
  ["same", new ApiError(409, "idempotency.running", "")],
  ["same", new ApiError(429, "", "")],
  ["same", networkError()],
])("sends the %s key after %o", (key, error) => {
  expect(renderToStaticMarkup(<KeyAfter error={error} />)).toBe(key);
});

it("gives a write of a batch a new key only after its own refusal", async () => {
  const send = keyedSender();
  const keyOf = async (content: string, error: ApiError) => {
    let key = "";
    const sent = send(content, (header) => {
      key = header["Idempotency-Key"];
      return Promise.reject(error);
    });
    await expect(sent).rejects.toBe(error);
    return key;
  };

  const lost = await keyOf("first", networkError());
  const refused = await keyOf("second", new ApiError(409, "case.halted", ""));

  expect(await keyOf("first", networkError())).toBe(lost);
  expect(await keyOf("second", networkError())).not.toBe(refused);
});
