import { useMutation } from "@tanstack/react-query";
import { Alert, Button, Checkbox, Input } from "antd";
import { useState } from "react";
import { api, data } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { saveBlob } from "../../lib/files";
import { splitKeywords } from "../../lib/wordList";

/** Exports the whole case as one signed file, with or without people's names. */
export function ExportArchive({ number }: { number: string }) {
  const [black, setBlack] = useState(false);
  const [typed, setTyped] = useState("");
  const save = useMutation({
    mutationFn: async () => {
      const params = { path: { number } };
      const body = { black_out: black, words: black ? splitKeywords(typed) : [] };
      const file = await data(api.POST("/api/v1/cases/{number}/archive.zip", { params, body, parseAs: "blob" }));
      saveBlob(`${number} 档案${black ? "（已涂黑）" : ""}.zip`, file);
      return data(api.GET("/api/v1/public/archive-keys/{number}", { params }));
    },
  });
  return (
    <section className="stack" aria-label="导出档案">
      <div className="row">
        <Button loading={save.isPending} onClick={() => save.mutate()}>
          导出档案
        </Button>
        <Checkbox checked={black} onChange={(e) => setBlack(e.target.checked)}>
          涂黑姓名
        </Checkbox>
      </div>
      {black && (
        <div>
          <label htmlFor="black-words">
            导出时将涂黑当事人、经办人、保密字段、手机号、证件号，并移除附件。其他需涂黑的姓名或词语：
          </label>
          <Input
            id="black-words"
            value={typed}
            placeholder="以顿号或空格分隔"
            onChange={(e) => setTyped(e.target.value)}
          />
        </div>
      )}
      {save.error && <Alert type="warning" showIcon title={errorMessage(save.error)} />}
      {save.data && (
        <p role="status" style={{ overflowWrap: "anywhere" }}>
          已导出，对外提供前请通读核对。请将核验公钥另行告知接收方：<code>{save.data.key}</code>
        </p>
      )}
    </section>
  );
}
