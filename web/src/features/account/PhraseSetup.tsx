import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { App, Button, Form, Input } from "antd";
import { useState } from "react";
import { api, data } from "../../api/client";
import { ApiError, errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import { Loaded } from "../../components/Loaded";
import "./account.css";

interface Props {
  onDone: () => void;
  /** Offered when the server cannot keep the phrase, which only its operator can mend. */
  onPostpone?: () => void;
}

/** Shows a new recovery phrase, then hides it and has it typed back from the paper. */
export function PhraseSetup({ onDone, onPostpone }: Props) {
  const { message } = App.useApp();
  const queryClient = useQueryClient();
  const [isWritten, setWritten] = useState(false);
  const offer = useQuery({
    queryKey: ["backup-phrase"],
    queryFn: () => data(api.POST("/api/v1/backup-phrase", {})),
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
  });
  const confirm = useMutation({
    mutationFn: (body: { phrase: string }) => api.PUT("/api/v1/backup-phrase", { body }),
    onSuccess: onDone,
    onError: (error) => {
      if (error instanceof ApiError && error.code === "phrase.outdated") {
        // The set-up page closes once a phrase is confirmed, so the reason is shown apart from it.
        message.error(errorMessage(error), 15);
        void queryClient.invalidateQueries({ queryKey: keys.me });
      }
    },
  });
  const lookAgain = () => {
    confirm.reset();
    setWritten(false);
    void offer.refetch(); // a server that was restarted offers another
  };

  if (!isWritten) {
    return (
      <Loaded query={offer}>
        {({ phrase }) => (
          <div className="stack">
            <p>请将以下 30 位数字抄在纸上，存放在服务器以外的安全位置。服务器损坏后，只有凭此口令才能打开备份。</p>
            <p className="recovery-phrase">{phrase.split("-").join(" ")}</p>
            <div>
              <Button type="primary" onClick={() => setWritten(true)}>
                我已抄录
              </Button>
            </div>
          </div>
        )}
      </Loaded>
    );
  }

  const isUnwritable = confirm.error instanceof ApiError && confirm.error.code === "phrase.unwritable";
  return (
    <Form<{ phrase: string }> layout="vertical" requiredMark={false} onFinish={(v) => confirm.mutate(v)}>
      <Form.Item
        name="phrase"
        label="恢复口令"
        extra="请照抄录的内容输入，可不输入空格。确认后不再显示。"
        rules={[{ required: true, whitespace: true, message: "请输入恢复口令" }]}
        {...(confirm.error && { validateStatus: "error" as const, help: errorMessage(confirm.error) })}
      >
        <Input autoFocus autoComplete="off" inputMode="numeric" maxLength={200} />
      </Form.Item>
      <div className="row">
        <Button type="primary" htmlType="submit" loading={confirm.isPending}>
          确认口令
        </Button>
        <Button onClick={lookAgain}>返回查看</Button>
        {isUnwritable && onPostpone && <Button onClick={onPostpone}>稍后设置</Button>}
      </div>
    </Form>
  );
}
