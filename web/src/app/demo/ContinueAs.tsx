import { StepForwardOutlined, UserSwitchOutlined } from "@ant-design/icons";
import { Button } from "antd";
import { useNavigate } from "react-router";
import { api } from "../../api/client";
import { keys } from "../../api/keys";
import { useRead } from "../../components/useRead";
import { moment } from "../../lib/dates";
import { useMe } from "../session";
import { stopFor, useFastForward } from "./fastForward";
import { useEnter } from "./useEnter";
import "./demo.css";

/** Lets a visitor of the fictional district take a case further. Elsewhere it shows nothing. */
export function ContinueAs({ number }: { number: string }) {
  return useMe().fictional ? <Strip number={number} /> : null;
}

function Strip({ number }: { number: string }) {
  const { data: turn, isFetching } = useRead(keys.case(number, "next"), () =>
    api.GET("/api/v1/demo/cases/{number}/next", { params: { path: { number } } }),
  );
  if (!turn?.person && !turn?.until) {
    return null;
  }

  const to = `/cases/${encodeURIComponent(number)}?act=${encodeURIComponent(turn.task ?? "")}`;
  return (
    <section className="demo-strip" aria-label="演练" aria-busy={isFetching}>
      <b>演练</b>
      {turn.person && <NextPerson login={turn.person.id} name={turn.person.name} to={to} />}
      {turn.until && <SkipWait until={stopFor(turn.until)} />}
    </section>
  );
}

function NextPerson({ login, name, to }: { login: string; name: string; to: string }) {
  const isMe = useMe().user.id === login;
  const navigate = useNavigate();
  const enter = useEnter();
  return (
    <>
      <Button
        icon={<UserSwitchOutlined aria-hidden />}
        loading={enter.isPending}
        onClick={() => (isMe ? navigate(to, { replace: true }) : enter.mutate({ login, to }))}
      >
        {isMe ? "以当前身份继续" : "以下一位办理人身份继续"}
      </Button>
      <span lang="en" className="muted">
        {isMe ? "It is your turn." : `Continue as the next person, ${name}.`} Choose the first answer; type anything
        where 必填 asks for text.
      </span>
    </>
  );
}

function SkipWait({ until }: { until: string }) {
  const forward = useFastForward();
  return (
    <>
      <Button
        icon={<StepForwardOutlined aria-hidden />}
        onClick={() => (forward.running ? forward.stop() : forward.start(until))}
      >
        {forward.running ? "停止快进" : `快进到 ${moment(until)}`}
      </Button>
      <span lang="en" className="muted">
        {forward.running
          ? "Skipping ahead, day by day. Click to stop."
          : "This case waits for a date. Skip ahead to it."}
      </span>
    </>
  );
}
